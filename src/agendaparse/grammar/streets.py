"""The words that end the name of a street."""

from __future__ import annotations

CERTAIN_STREET_WORDS: tuple[str, ...] = ("road", "rd", "street", "lane", "avenue", "crescent", "terrace")
"""Those that seldom have another meaning in a name."""

STREET_WORDS: tuple[str, ...] = (
    *CERTAIN_STREET_WORDS,
    "close", "drive", "way", "gardens", "place", "hill", "grove", "court", "park", "row", "walk", "mews", "parade",
    "square", "wharf", "quay", "drove", "broadway", "brae", "wynd",
)  # fmt: skip
"""All of them. Many are also surnames or ordinary words, so they need some other sign of an address."""
