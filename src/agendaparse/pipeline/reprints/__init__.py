"""Read a reprint: a PDF that was printed from a converter's text, so that the old pages end anywhere on the new ones.

1. `detect` recognises one.
2. `convert` turns it back into a source without pages, which the rules for text then read.
3. `unwrap` restores the lines of the text, if it was printed with its markup. Otherwise `rejoin` undoes the new
   page breaks.

`document/reprint.py` leads from the blocks back to the PDF's pages and boxes.
"""
