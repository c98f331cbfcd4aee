"""The archive on disk: its folder layout, lock, manifests and migrations."""
