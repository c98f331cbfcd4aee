"""Consistency checks on a parsed pack, which give diagnostics, and the quality assessment made from those."""
