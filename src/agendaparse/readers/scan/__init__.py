"""OCR for scanned pages.

`selection` chooses the pages and `runner` reads them in parallel. `page` has the steps for one page: straighten and
denoise the image, find rules and fills, run the engine, retry weak words, correct common errors and measure styles.
"""
