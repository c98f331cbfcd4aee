"""Output for people: terminal summaries, notebook views, plots, page images and the review page."""
