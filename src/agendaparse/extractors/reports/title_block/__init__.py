"""The title block of a report, read in several ways and scored as a whole.

`extent` finds where it ends. `positions` pairs labels with values from the printed lines alone, once for each style
that labels may have. `readings` compares those readings with the one that follows the tables and paragraphs of the
layout. `unlabelled` chooses the title and the committee among lines without a label, and `fields` reads the values
with the help of `authors` and `key_decision`.
"""
