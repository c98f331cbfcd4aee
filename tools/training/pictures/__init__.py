"""Fit the trees that judge what a pasted picture shows. Real pictures are few, so most examples are invented."""
