"""Merging: for each part of a paper, choose between the rules' records and the model's."""
