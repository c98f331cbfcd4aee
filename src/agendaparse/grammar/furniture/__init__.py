"""Recognise page furniture in a text that has no margins to show it: stamps, page numbers and running heads."""
