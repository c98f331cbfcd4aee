"""What a page and a paper are.

`kinds` weighs the `features` of a run of pages. `first_pages` and `last_pages` say whether a page opens or closes a
paper, `openings` the same of blocks where a source has no pages, and `titles` what a paper is called.
"""
