"""The hook that tells PyInstaller what to bundle. PyInstaller finds it through an entry point."""

from pathlib import Path


def hook_folders() -> list[str]:
    """The folders with our hooks."""
    return [str(Path(__file__).parent)]
