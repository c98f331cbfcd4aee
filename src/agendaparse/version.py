"""The package's version, and the identity of its parser."""

VERSION = "0.26.0"
PARSER_REVISION = 68
"""Raised whenever a change alters what `parse` returns. A test notices only the changes to `fixtures/packs`."""

PARSER_VERSION = f"{VERSION}.{PARSER_REVISION}"
"""What an archive records for each file. `batch` parses a file again if a lower one parsed it."""
CORRECTED = "+corrected-"
"""Follows that version, before the mark of the corrections, if any were applied to the file."""
