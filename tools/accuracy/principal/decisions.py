"""A long decision is right if its words, and no others, are in its item's resolutions, in order and of the right kinds.

The `role` of a line is `clause` (with its accepted `kinds`), `subclause`, `row` or `words` if it is of the decision,
`out` if it must stay out, and `optional` for a cue or lead-in. Labels, a `prefix` and words in {braces} are optional.
"""

import re
from collections import defaultdict
from typing import NamedTuple

from tools.accuracy.principal.minutes_forms import NUMBER, own_items, render_minutes
from tools.accuracy.principal.words import places, words

TEXT_ROLES = ("clause", "subclause", "words")
_OPENING = re.compile(r"considered (the|a) |Received a report|On consideration")


class Allowed(NamedTuple):
    """A word that a resolution may have, with the index of its line."""

    word: str
    is_needed: bool
    line: int


class Returned(NamedTuple):
    """A word of the result, with the indices of its resolution and of any clause."""

    word: str
    resolution: int
    clause: int | None


def render(case, form):
    lines = [line | {"text": re.sub("[{}]", "", line["text"])} for line in case["lines"]]
    if case["page_break"]:  # above the middle line of the decision or, in every second case, inside it
        inside = [line for line in lines if line["role"] in TEXT_ROLES]
        inside[len(inside) // 2]["break_at"] = int(case["id"][1:]) % 2
    if not any(_OPENING.search(line["text"]) for line in lines[:2]):
        body = "Committee" if case["body"].endswith("Committee") else case["body"]
        report = "a report of the Director of Quays, which described the background and the cost"
        lines.insert(0, {"text": f"The {body} considered {report}."})
    return render_minutes(case, lines, form)


def faults(case, pack):
    items = own_items(pack)
    if [item.number for item in items] != [NUMBER]:
        yield "wrong items"
        return
    resolutions = items[0].resolutions
    allowed, returned = list(_allowed(case)), list(_returned(resolutions))
    pairs = _align(allowed, returned)
    if missing := [one.word for at, one in enumerate(allowed) if one.is_needed and at not in pairs]:
        yield f"missing: {' '.join(missing)}"
    matched = set(pairs.values())
    if extra := [one.word for at, one in enumerate(returned) if at not in matched]:
        yield f"extra: {' '.join(extra)}"
    by_line = defaultdict(list)
    for wanted, found in pairs.items():
        if allowed[wanted].is_needed:
            by_line[allowed[wanted].line].append(returned[found])
    yield from _wrong_kinds(case["lines"], by_line, resolutions)


def _allowed(case):
    for index, line in enumerate(case["lines"]):
        if line["role"] == "out":
            continue
        for word in words(line.get("prefix")) + words(line.get("label")):
            yield Allowed(word, False, index)
        for part in re.split(r"(\{.*?\})", line["text"]):
            is_needed = line["role"] != "optional" and not part.startswith("{")
            yield from (Allowed(word, is_needed, index) for word in words(part))


def _returned(resolutions):
    for number, resolution in enumerate(resolutions):
        own = words(resolution.text)
        clause_at = {}
        start = 0
        for index, clause in enumerate(resolution.clauses):
            if found := places(words(clause.text), own, start):
                clause_at |= dict.fromkeys(found[0], index)
                start = found[0].stop
        yield from (Returned(word, number, clause_at.get(at)) for at, word in enumerate(own))


def _align(allowed, returned):
    """Map positions in `allowed` to positions in `returned`, in order, preferring needed words and unbroken runs."""
    best = [[0] * (len(returned) + 1) for _ in range(len(allowed) + 1)]

    def gain(i, j):
        if allowed[i].word != returned[j].word:
            return -1
        runs_on = i + 1 < len(allowed) and j + 1 < len(returned) and allowed[i + 1].word == returned[j + 1].word
        return (1000 if allowed[i].is_needed else 500) + runs_on + best[i + 1][j + 1]

    for i in reversed(range(len(allowed))):
        for j in reversed(range(len(returned))):
            best[i][j] = max(gain(i, j), best[i + 1][j], best[i][j + 1])
    i = j = 0
    pairs = {}
    while i < len(allowed) and j < len(returned):
        if best[i][j] == gain(i, j):
            pairs[i] = j
            i, j = i + 1, j + 1
        elif best[i][j] == best[i + 1][j]:
            i += 1
        else:
            j += 1
    return pairs


def _wrong_kinds(lines, returned_by_line, resolutions):
    """A clause has the kind of its first labelled line. A resolution is `noted` only if all its clauses may be."""
    accepted = defaultdict(list)
    judged = set()
    for index, found in returned_by_line.items():
        line = lines[index]
        if line["role"] != "clause" or 4 * len(found) < 3 * len(words(line["text"])):
            continue
        _, number, clause = found[len(found) // 2]
        accepted[number].append(line["kinds"])
        if clause is not None and (number, clause) not in judged:
            kind = resolutions[number].clauses[clause].kind
            if kind not in line["kinds"]:
                yield f"{kind}, not {line['kinds'][0]}: {line['text']}"
        if "label" in line:
            judged.add((number, clause))
    for number, of_clauses in accepted.items():
        kind = resolutions[number].kind
        fits = [kind in kinds for kinds in of_clauses]
        if not (all(fits) if kind == "noted" else any(fits)):
            yield f"the whole is {kind}"
