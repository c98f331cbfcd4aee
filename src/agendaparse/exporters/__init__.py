"""Exporters: write a pack or an archive as Markdown, CSV, Excel, SQLite, JSON Lines or a data frame."""
