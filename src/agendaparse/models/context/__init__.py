"""What a record knows beyond its fields: its paper, its meeting and its printed text."""
