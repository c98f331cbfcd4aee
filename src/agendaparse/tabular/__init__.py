"""Records as the rows of tables, and as data frames."""
