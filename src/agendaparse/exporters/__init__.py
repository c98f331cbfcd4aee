"""Exporters: a pack as Markdown, a data frame or a PDF of some papers. `archive.export` writes files of tables."""
