"""Build `Report` models from labelled reports."""
