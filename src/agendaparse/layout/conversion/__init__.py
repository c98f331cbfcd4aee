"""Restore the pages, furniture and tables of a pack that was converted to Markdown or HTML. Start at `pages`."""
