"""Tables and text that are pasted into a paper as pictures.

`appearance` tells them from charts, maps, photographs and logos by their `measures`, and needs no extra. `runner` has
them read in parallel. `reading` has the steps for one picture: find its rules (`drawing`), divide its text (`segments`)
and read that (`words`). `ppocr` runs the models, and `grids` judges what they read. `layout/tables/pictured.py` then
gives a table its rows and columns.
"""
