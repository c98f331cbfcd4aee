"""Find the papers of an archive that need review."""
