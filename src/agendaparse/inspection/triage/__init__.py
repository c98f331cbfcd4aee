"""Find the results that need review among many, and group those that fail in the same way."""
