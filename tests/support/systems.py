"""Skip the tests that cannot apply on Windows, with the reason."""

import os
from pathlib import Path

import pytest


def not_on_windows(reason: str) -> pytest.MarkDecorator:
    return pytest.mark.skipif(os.name == "nt", reason=f"Windows {reason}")


needs_any_file_name = not_on_windows("forbids these file names")
needs_signals = not_on_windows("has no POSIX signals")


def symlink(link: Path, target: Path) -> None:
    """Make a symbolic link, or skip the test."""
    if os.name == "nt":
        pytest.skip("Windows does not let ordinary users make symbolic links")
    link.symlink_to(target)
