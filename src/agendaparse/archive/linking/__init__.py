"""Link the papers of an archive after a batch run: their meetings, items, matters, people and copies."""
