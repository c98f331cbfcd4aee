"""Read HTML: saved meeting pages, pages of council sites and the output of converters. Start at `reader.read_html`."""
