"""Programs for contributors: benchmarks, and the training of fitted weights."""
