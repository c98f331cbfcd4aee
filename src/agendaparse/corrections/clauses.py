"""Keep the clauses of a corrected decision or recommendation in the order of its text."""

from agendaparse.corrections.find import Json


def put_clause_in_order(record: Json, added: Json) -> None:
    """Move an added clause before the first that follows it in the text. Without a box, it was put at the end."""
    text = record["text"]
    position = text.rfind(added["text"])
    if position < 0:
        return
    others = [clause for clause in record["clauses"] if clause is not added]
    start = 0
    for index, clause in enumerate(others):
        start = max(start, text.find(clause["text"], start))
        if start > position:
            record["clauses"] = [*others[:index], added, *others[index:]]
            return
