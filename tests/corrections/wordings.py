"""Corrections of a decision with clauses, which the review page and the parser must follow alike."""

TEXT = "that: (a) the pier be let; and (b) the fees rise."
CLAUSES = [{"label": "a", "text": "the pier be let;"}, {"label": "b", "text": "the fees rise."}]

# The new text, and the clauses that it then has.
CORRECTED_TEXTS = [
    ("that: (a) the quay be let; and (b) the fees rise.", ["the quay be let;", "the fees rise."]),
    ("in May: (a) the pier be let; and (b) the fees rise. By 2%.", ["the pier be let;", "the fees rise. By 2%."]),
    ("that the pier be let; the fees rise.", ["the pier be let;", "the fees rise."]),
    ("that: (a) the pier be let.", []),
    ("that: (a) plan (a) be used; and (b) the fees rise.", []),
    ("that: (a)  and (b) the fees rise.", []),
]
# The index of a clause, its new words, and the text that the decision then has.
CORRECTED_CLAUSES = [
    (0, "the old quay be let;", "that: (a) the old quay be let; and (b) the fees rise."),
    (1, "the fees", "that: (a) the pier be let; and (b) the fees"),
    (1, "the fees rise. By 2%.", f"{TEXT} By 2%."),
    (0, "the pier be let; and", TEXT),
]
