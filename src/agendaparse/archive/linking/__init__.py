"""Link the documents of one meeting after a batch run."""
