"""The text under one item heading: its paragraphs, its decisions and the owners of its actions.

`continuation` and `quotations` decide how far a text runs, both for decisions and for the wording of motions.
"""
