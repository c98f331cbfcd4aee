"""Paths as users type them."""

import os


def expand_home(path: str | os.PathLike[str]) -> str:
    """Replace a leading "~" with the home folder. A URL, or a name such as "~$minutes.docx", is unchanged."""
    text = os.fspath(path)
    first_part = text.replace(os.sep, "/").partition("/")[0]
    # "~jo" is another user's home. Windows would make one up for any name.
    if first_part == "~" or (first_part[1:].isalnum() and os.path.isdir(os.path.expanduser(first_part))):
        return os.path.expanduser(text)
    return text
