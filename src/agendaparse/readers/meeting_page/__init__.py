"""The web page of a meeting, which holds its agenda and its minutes, whether it was saved, pasted or printed."""
