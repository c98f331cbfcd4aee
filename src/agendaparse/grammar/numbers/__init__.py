"""Numbers as papers print them: list labels, item and page numbers, references and amounts."""
