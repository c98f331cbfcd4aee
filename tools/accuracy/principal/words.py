"""Compare texts word by word."""

import re


def words(text):
    return re.findall(r"[^\W_]+", (text or "").lower())


def places(part, whole, start=0):
    """The range of each occurrence of some words among others."""
    starts = range(start, len(whole) - len(part) + 1)
    return [range(at, at + len(part)) for at in starts if whole[at : at + len(part)] == part]
