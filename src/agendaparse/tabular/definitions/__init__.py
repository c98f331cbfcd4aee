"""The definitions of the archive's tables and columns."""
