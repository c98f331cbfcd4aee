"""Outlines: the sequence of headings in a paper of any kind.

`styles` describes how a block is set, `candidates` reads it as a heading, and `series` finds the numbers that count up.
`proposals` groups headings by style into rival outlines, `scoring` scores one as a whole, and `objections` rejects one
that is not a list of items. `grammar.numbers.heading_numbers` parses the numbers.
"""
