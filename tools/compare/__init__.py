"""Show what a change does to any papers, without gold facts. `make compare` runs it."""
