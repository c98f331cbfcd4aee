"""The wording of decisions, motions and votes."""
