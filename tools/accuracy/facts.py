"""Compare a parsed pack with gold facts. Every fact is right, false or missed.

A value that differs from the gold counts twice: as a false fact and as a missed one. A record under the wrong item is
wrong. Text is right at a similarity of 0.9, ignoring case and punctuation, if its sums of money and its decision words
are the same. Only the parts and fields that the gold holds are counted. A mover who is printed as initials may be given
in full. Where the gold has `"_sub_items": "optional"`, a sub-item that it does not list is neither right nor wrong.
"""

import re
from collections.abc import Iterator

from tools.accuracy import fields as field_scores

SAME_TEXT = 0.9
SAME_SITE = 0.6  # an address can be shortened in several ways
# For each record: the facts that it states, each with the fields that must all be right.
FACTS = {
    "meeting": {"date": ["date"], "committee": ["committee"], "council": ["council"]},
    "membership": {"member": ["person", "role"]},
    "agenda": {"agenda item": ["number", "title"], "agenda pages": ["pages"]},
    "minutes": {"date": ["date"], "committee": ["committee"], "council": ["council"]},
    "attendance": {"attendance": ["person", "status"], "chair": ["role"]},
    "items": {"minute item": ["number", "title"]},
    "resolutions": {"resolution": ["text"]},
    "motions": {"mover": ["proposer", "seconder"], "motion outcome": ["outcome"]},
    "ayes": {"vote count": ["count"]},
    "noes": {"vote count": ["count"]},
    "abstentions": {"vote count": ["count"]},
    "people": {"named vote": ["name"]},
    "declarations": {"declaration": ["person"]},
    "reports": {
        "report title": ["title"],
        "date": ["date"],
        "committee": ["committee"],
        "key decision": ["key_decision"],
    },
    "recommendations": {"recommendation": ["text"]},
    "contact_officers": {"contact officer": ["name"]},
    "rows": {
        "RAG status": ["title", "status"],
        "RAG figures": ["target", "actual"],
        "RAG trend": ["previous_status", "direction"],
    },
    "entries": {"work plan entry": ["date", "items"]},
    "register": {"work plan entry": ["title", "date"]},
    "applications": {"planning application": ["reference", "site", "outcome"]},
    "sections": {"section": ["kind", "first_page"]},
}
CHILDREN = {
    "pack": ["meeting", "membership", "agenda", "minutes", "reports", "rag_tables", "work_plans", "sections"],
    "minutes": ["attendance", "items"],
    "items": ["resolutions", "motions", "declarations", "applications"],
    "motions": ["vote"],
    "vote": ["ayes", "noes", "abstentions"],
    "ayes": ["people"],
    "noes": ["people"],
    "abstentions": ["people"],
    "reports": ["recommendations", "contact_officers", "applications"],
    "rag_tables": ["rows"],
    "work_plans": ["entries", "register"],
}
LEAD_IN = re.compile(r"^(?:that\b[\s:;,]*)+", re.I)
DECISIVE = re.compile(r"£\s?\d[\d,.]*\d|\b(?:not\b|grant|refus|approv|reject|defer)", re.I)


def stated(record: dict | None, fields: list[str]) -> bool:
    return record is not None and any(record.get(field) not in (None, "", []) for field in fields)


def same(field: str, gold, found) -> bool:
    if field == "status" and {gold, found} == {"officer", "also_present"}:  # papers seldom distinguish these
        return True
    if field == "text" and isinstance(gold, str) and isinstance(found, str):
        gold, found = LEAD_IN.sub("", gold), LEAD_IN.sub("", found)
        if DECISIVE.findall(gold.lower()) != DECISIVE.findall(found.lower()):
            return False
    if field in ("proposer", "seconder") and is_initials_of(gold, found):
        return True
    if field == "reference":
        return field_scores.fold(gold or "") == field_scores.fold(str(found or ""))
    return field_scores.value_score(field, gold, found) >= (SAME_SITE if field == "site" else SAME_TEXT)


def is_initials_of(gold, found) -> bool:
    printed, words = (gold or {}).get("name") or "", field_scores.person(found)[0].upper().split()
    is_initials = re.fullmatch("[A-Z]{2,3}", printed) is not None
    return is_initials and len(words) > 1 and (printed[0], printed[-1]) == (words[0][0], words[-1][0])


def records(value) -> list[dict]:
    values = value if isinstance(value, list) else [value]
    return [record for record in values if isinstance(record, dict)]


def movers(motions: list[dict]) -> list[str]:
    return [field_scores.person(motion.get("proposer"))[0] for motion in motions]


def first_of_each_person(declarations: list[dict]) -> list[dict]:
    by_name = {(entry["person"] or {}).get("name") or entry["who"]: entry for entry in reversed(declarations)}
    return list(reversed(by_name.values()))


def paired_people(golds: list[dict], founds: list[dict]) -> list[tuple[int, int]]:
    """The indexes of the same people in two lists, in any order. Among namesakes, the status decides."""
    pairs = []
    free = {index: entry.get("person", entry) for index, entry in enumerate(founds)}
    for gold_index, gold in enumerate(golds):
        namesakes = [index for index in free if field_scores.same_person(gold.get("person", gold), free[index])]
        if namesakes:
            best = max(namesakes, key=lambda index: founds[index].get("status") == gold.get("status"))
            del free[best]
            pairs.append((gold_index, best))
    return pairs


def paired(name: str, gold, found) -> Iterator[tuple[dict | None, dict | None]]:
    """Gold and found records side by side; None where one has no partner."""
    golds, founds = records(gold), records(found)
    if name == "declarations" and len(founds) > len(golds):  # these gold facts have one for each person
        founds = first_of_each_person(founds)
    if not isinstance(gold, list):
        pairs = [(0, 0)] if golds and founds else []
    elif name in ("attendance", "membership", "people"):
        pairs = paired_people(golds, founds)
    elif name == "motions" and movers(golds) == movers(founds):  # the same people moved in the same order
        pairs = [(index, index) for index in range(len(golds))]
    else:
        pairs = field_scores.list_score(name, golds, founds)["pairs"]
    partners = dict(pairs)
    yield from ((golds[index], founds[partner]) for index, partner in pairs)
    yield from ((record, None) for index, record in enumerate(golds) if index not in partners)
    yield from ((None, record) for index, record in enumerate(founds) if index not in partners.values())


def compare(name: str, gold: dict | None, found: dict | None, scope: set[str] | None) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, verdict and description of each fact. `scope` is the fields of the gold; None is all."""
    for kind, fields in FACTS.get(name, {}).items():
        fields = [field for field in fields if scope is None or field in scope]
        wanted, given = stated(gold, fields), stated(found, fields)
        if wanted and given and all(same(field, gold[field], found.get(field)) for field in fields if field in gold):
            yield kind, "right", ""
            continue
        if wanted:
            yield kind, "missed", describe(gold, fields)
        if given:
            yield kind, "false", describe(found, fields)
    for child in CHILDREN.get(name, []):
        if scope is not None and child not in scope:
            continue
        wanted = (gold or {}).get(child)
        siblings = {key for record in records(wanted) for key in record} or None
        for g, f in paired(child, wanted, (found or {}).get(child)):
            yield from compare(child, g, f, set(g) if g is not None else siblings)


def describe(record: dict, fields: list[str]) -> str:
    shown = " | ".join(field_scores.brief(record.get(field), 70) for field in fields)
    owner = field_scores.brief(record, 40)
    return shown if owner[:30] in shown or owner.startswith("{") else f"{owner}: {shown}"


def count(gold: dict, found: dict) -> list[tuple[str, str, str]]:
    """The facts of one document. A RAG row or a work plan entry is right whichever table holds it."""
    if gold.get("_sub_items") == "optional":
        listed = [item for minutes in records(gold.get("minutes")) for item in records(minutes.get("items"))]
        sets = records(found.get("minutes"))
        found = found | {"minutes": [minutes | {"items": rolled_up(minutes["items"], listed)} for minutes in sets]}
    return list(compare("pack", tables_joined(gold), tables_joined(found), set(gold)))


def cued_only(gold: dict, found: dict) -> dict:
    """The result without the decisions that have no cue, unless the gold lists them. Most gold facts list only cues."""
    items = [item for minutes in records(gold.get("minutes")) for item in records(minutes.get("items"))]
    labels = [label for item in items for label in records(item.get("resolutions"))]
    listed = [field_scores.fold(label.get("text") or "") for label in labels]

    def is_scored(resolution):
        text = field_scores.fold(resolution["text"])
        return resolution["basis"] == "cue" or any(
            field_scores.similarity(label, text) >= SAME_TEXT for label in listed
        )

    def kept(item):
        return item | {"resolutions": list(filter(is_scored, item["resolutions"]))}

    sets = [minutes | {"items": list(map(kept, minutes["items"]))} for minutes in found.get("minutes", [])]
    return found | {"minutes": sets}


def rolled_up(items: list[dict], listed: list[dict]) -> list[dict]:
    """The items without the sub-items that the gold does not list, whose records go to the item above."""
    kept: list[dict] = []
    for item in items:
        is_listed = any(same("title", gold["title"], item.get("title")) for gold in listed if gold.get("title"))
        if kept and item.get("level") and not is_listed:
            kept[-1] = kept[-1] | {key: kept[-1].get(key, []) + item.get(key, []) for key in CHILDREN["items"]}
        else:
            kept.append(item)
    return kept


def tables_joined(pack: dict) -> dict:
    joined = dict(pack)
    for part in ("rag_tables", "work_plans"):
        if part in pack:
            tables = records(pack[part])
            keys = [key for key in CHILDREN[part] if not tables or any(key in table for table in tables)]
            joined[part] = {key: [row for table in tables for row in records(table.get(key))] for key in keys}
    return joined
