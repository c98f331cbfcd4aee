"""Find the item headings of minutes. `choice.mark_headings` is the entry point.

`features` describes each block that may be a heading, with evidence from `business` on where the motions, the
decisions and the cover are. `choice` scores the candidates with the fitted `weights` and takes the likely ones.
`lettered` adds the sub-items "a)" and "b)", and `titles` finds where each title ends.
`minute_numbers`, `meeting_pages` and `subheadings` serve `flatten` as well.
"""
