"""The words that make a paper or an item private, and the grounds that are cited for that."""
