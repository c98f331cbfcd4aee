"""Turn parsed packs into rows and write them."""
