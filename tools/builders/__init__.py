"""Invented inputs, which the tests and the benchmarks share."""
