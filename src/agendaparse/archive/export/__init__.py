"""Write the tables of an archive, or of some packs, as Excel, CSV, SQLite or JSON Lines."""
