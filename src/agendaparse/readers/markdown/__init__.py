"""Read the Markdown that converters make of council papers. Start at `reader.read_markdown`."""
