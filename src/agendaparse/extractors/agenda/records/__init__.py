"""Build the agenda's items from a labelled front sheet."""
