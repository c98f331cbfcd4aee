"""The wording of officer reports: labels, headings, recommendations and contacts."""
