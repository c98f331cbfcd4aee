"""The second pass reads the whole of each paper, and adds or drops starts.

`marks`, `numbering` and `agenda_titles` index the document, and `headings` finds title blocks by their marks. `cuts`
has the rules that add a start, and `joins` those that drop one. `revise` applies them in order.
"""
