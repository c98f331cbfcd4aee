"""Find the item headings of minutes. `readings.choose_reading` is the entry point.

The outline that `rules` finds competes with those that the paper's own styles propose (`roles.outlines`), and
`unnumbered` adds procedural items without a number to the winner. A saved meeting page needs no competition, because
its markup lists the items (`meeting_pages`). `minute_numbers`, `titles` and `subheadings` describe single headings.
"""
