"""Limits on the size of the input. `docs/limits.md` lists them and says what happens beyond each."""

MAX_OCR_PIXELS = 20_000_000
"""Pixels in which a page is rendered for OCR: A3 at 300 dpi. A larger page is read at a lower resolution."""
