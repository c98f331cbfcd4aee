"""List the sums of money, or the percentages, in the full text of a pack.

`blocks` walks the text, and asks `prose` for the figures of a paragraph and `cells` for those of a table. `records`
adds the meeting and the citation. They are not in a pack's JSON, so results of any version have them.
"""
