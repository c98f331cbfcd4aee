"""The punctuation between a label and its value, as parts of patterns."""

COLON = r"\s?:[-–—]*"
"""The end of "Owner:", "Owner :" or "Owner:-"."""

DASH = r"\s[-–—](?!\S)"
"""The end of "Owner - Ann Ash". Titles and sentences have dashes too, so the label must be a known one."""

LABEL_END = rf"(?:{COLON}|{DASH})"
"""Either of them."""
