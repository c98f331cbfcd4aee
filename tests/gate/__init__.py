"""The accuracy gate: scores on real papers must not fall."""
