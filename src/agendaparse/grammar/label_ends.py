"""The punctuation between a label and its value. The constants are parts of patterns."""

COLON = r"\s?:[-–—]*"
"""The end of "Owner:", "Owner :" or "Owner:-"."""

DASH = r"\s[-–—](?!\S)"
"""The end of "Owner - Ann Ash". Titles and sentences have dashes too, so the label must be a known one."""

LABEL_END = rf"(?:{COLON}|{DASH})"
"""Either of them."""

LABEL_MARK = r"[:–—-]"
"""One character of either, for a label that is clear even without spaces: "Venue-Town Hall"."""


def ends_with_colon(text: str) -> bool:
    """Whether a text ends as a label or a lead-in does: "Present:", "as follows:-"."""
    return text.rstrip("-–—").endswith(":")
