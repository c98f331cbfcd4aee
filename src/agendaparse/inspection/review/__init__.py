"""The review page: one HTML file that shows a document next to its parsed data.

`review.html`, `review.css` and the scripts in this folder are inlined when a page is written.
"""
