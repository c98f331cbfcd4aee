"""Tests of a page, or of the part of it that one paper has. `kinds` is a logistic regression over `features`."""
