"""Find and open the files given to `batch`."""
