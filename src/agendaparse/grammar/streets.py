"""The words that end the name of a street, in three lists of which each includes the one before."""

CERTAIN_STREET_WORDS: tuple[str, ...] = ("road", "rd", "street", "lane", "avenue", "crescent", "terrace")
"""Those that seldom have another meaning in a name."""

LIKELY_STREET_WORDS: tuple[str, ...] = (*CERTAIN_STREET_WORDS, "drive", "way", "hill", "park", "square", "quay")
"""Those that suggest a place in a heading or a title, unlike "School Places" or "Remembrance Parade"."""

STREET_WORDS: tuple[str, ...] = (
    *LIKELY_STREET_WORDS,
    "close", "gardens", "place", "grove", "court", "row", "walk", "mews", "parade", "wharf", "drove", "broadway",
    "brae", "wynd",
)  # fmt: skip
"""All of them. Many are also surnames or ordinary words, so they need some other sign of an address."""
