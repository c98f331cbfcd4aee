"""Read plain text, such as the output of `pdftotext`. Start at `reader.read_text`."""
