"""Account for every status that a paper prints: it is in a RAG row, it rates nothing, or it gets a warning.

The check compares the page with the finished rows, so it also covers forms that no reader knows. `in_text`,
`in_tables` and `in_margins` find the statuses, `claims` gives them to rows, and `lost` judges the rest.
`messages` words the warnings. Start at `check`.
"""
