"""The wording of debates: motions and amendments, their movers, and votes."""
