"""Find the item headings of minutes. `readings.choose_reading` is the entry point.

The outline that `rules` finds competes with those that the paper's own styles propose (`roles.outlines`).
`business` finds the motions and decisions, against which every outline is scored. `completion` and `unnumbered` add
the items that the winner lacks. A saved meeting page needs no competition, because its markup lists the items
(`meeting_pages`). `minute_numbers`, `titles` and `subheadings` describe single headings.
"""
