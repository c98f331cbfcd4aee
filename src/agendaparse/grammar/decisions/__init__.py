"""The wording of decisions: their cues, the sentences that decide without one, and their clauses and kinds."""
