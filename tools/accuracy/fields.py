"""Partial-credit score of a parsed pack against gold facts, field by field.

The gold holds a subset of the data model, and only the parts and fields in it are scored. Lists are aligned in order
by dynamic programming. A list's score is the F1 of the alignment times the mean accuracy of the aligned items, so an
invented item costs as much as a missed one. Text earns its similarity after folding case and punctuation, or 0 below
0.6. Other values are right or wrong.

This score covers fields that `facts` does not count (venues, tables, paragraphs), so the gate keeps floors for both.
"""

import json
import re
import sys
import unicodedata
from difflib import SequenceMatcher
from functools import cache

# What identifies an item of each list, strongest first.
KEYS = {
    "agenda": ("number", "title"),
    "items": ("number", "title"),
    "minutes": ("date", "committee"),
    "reports": ("title", "agenda_item"),
    "rag_tables": ("title", "rows"),
    "rows": ("title", "ref"),
    "membership": ("person",),
    "attendance": ("person", "status"),
    "resolutions": ("text",),
    "motions": ("text", "vote", "outcome", "proposer"),
    "recommendations": ("text", "to"),
    "declarations": ("person",),
    "contacts": ("name",),
    "contact_officers": ("name",),
    "portfolio_holders": ("name",),
    "equality": ("question",),
    "background_papers": ("title",),
    "signatories": ("name",),
    "entries": ("date", "items"),
    "work_plans": ("title",),
    "sections": ("first_page", "title", "kind"),
    "clauses": ("label",),
    "people": ("name",),
    "also_considered_by": ("body",),
    "paragraphs": ("label", "number", "text"),
    "tables": ("rows", "columns", "title"),
}
MIN_KEY_SCORE = 0.5  # for two items to be aligned
EXACT_FIELDS = set(
    """status kind role date time number agenda_item direction commenced concluded published as_at outcome label
    ref""".split()
)
FIGURE = re.compile(r"[-+(]?\s*£?\s*[\d,. ]*\d[\d,. ]*\s*(?:%|[kmb]n?)?\)?", re.I)
PREFIX = re.compile(r"^(?:(?:cllrs?|councillors?|alderman|mr|mrs|ms|miss|mx|dr|sir|lady|lord|rev|prof)\b\.?\s*)+", re.I)
TAIL = re.compile(r"(?:,?\s*\b(?:OBE|MBE|CBE|DL|JP|KC|QC|TD)\b)+$")


@cache
def fold(text: str) -> str:
    """Casefolded words and digits of a text, one space apart; 'and' and '&' are one word."""
    text = unicodedata.normalize("NFKC", text).casefold().replace("&", " and ")
    return " ".join(re.findall(r"[^\W_]+", text))


OFFICES = {"cllr", "cllrs", "councillor", "councillors", "alderman"}


def person(value) -> tuple[str, frozenset[str]]:
    """Folded name of a person without office, honorific and post-nominals, and the honorifics."""
    name = value.get("name") if isinstance(value, dict) else value
    return _name_and_titles(name if isinstance(name, str) else "")


@cache  # aligning two lists compares each name of one with each of the other
def _name_and_titles(printed: str) -> tuple[str, frozenset[str]]:
    name = TAIL.sub("", printed.strip())
    prefix = PREFIX.match(name)
    titles = frozenset(fold(prefix.group()).split()) - OFFICES if prefix else frozenset()
    return fold(PREFIX.sub("", name)) or fold(name), titles  # a surname may be an honorific


def same_person(gold, pred) -> bool:
    """Same name; "Mr Sloe" and "Mrs Sloe" are two people, but an honorific may be missing."""
    (a, titles), (b, others) = person(gold), person(pred)
    return a == b and bool(a) and not (titles and others and titles.isdisjoint(others))


def void(value) -> bool:
    """Whether a predicted value is null, empty, or an object of such values (a vote that is only unanimous)."""
    if isinstance(value, dict):
        return all(void(v) or v is False for k, v in value.items() if k not in ("where", "raw", "unanimous"))
    return value is None or value == "" or value == []


def pick(value, key, kind):
    """A member of a predicted object, or an empty one of its kind where the prediction is malformed."""
    found = value.get(key) if isinstance(value, dict) else None
    return found if isinstance(found, kind) else kind()


def digits(text) -> str:
    return re.sub(r"\D", "", str(text or ""))


def figure(text: str) -> str | None:
    """A text that is nothing but a figure, in one form; else None."""
    text = re.sub("[\u2010-\u2015\u2212]", "-", text.strip()) if len(text) < 60 else ""
    return re.sub(r"[\s,£+]", "", text) if FIGURE.fullmatch(text) else None


@cache
def similarity(a: str, b: str) -> float:
    x, y = figure(a), figure(b)
    if x is not None or y is not None:  # a lost sign or decimal point is a wrong figure
        return 1.0 if x == y else 0.0
    a, b = fold(a), fold(b)
    if a == b:
        return 1.0
    if not a or not b:
        return 0.0
    wa, wb = a.split(), b.split()
    if min(len(a), len(b)) * 5 < max(len(a), len(b)):  # cannot be alike, and an enormous text must not cost minutes
        return 0.0
    return (
        SequenceMatcher(None, wa, wb, autojunk=False).ratio()
        if max(len(wa), len(wb)) > 3
        else SequenceMatcher(None, a, b).ratio()
    )


def value_score(name: str, gold, pred) -> float:
    """Accuracy, 0 to 1, of one predicted value against the gold one."""
    if isinstance(gold, list):
        return list_score(name, gold, pred if isinstance(pred, list) else [])["score"]
    if gold is None:
        return float(void(pred))
    if isinstance(gold, bool):
        return 1.0 if pred is gold else 0.0
    if name in ("person", "proposer", "seconder", "substituting_for"):
        return float(same_person(gold, pred))
    if isinstance(gold, dict):
        if not isinstance(pred, dict):
            return 0.0
        if name == "summary":
            return float(all(pred.get(k) == v for k, v in gold.items()))
        scores = [value_score(k, v, pred.get(k)) for k, v in gold.items()]
        return sum(scores) / len(scores) if scores else 1.0
    if pred is None or isinstance(pred, (bool, dict, list)):
        return 0.0
    if name == "telephone":
        return float(digits(gold) == digits(pred))
    if not isinstance(gold, str) or name in EXACT_FIELDS:
        return float(fold(str(gold)) == fold(str(pred)))
    if name == "name":
        return float(same_person(gold, pred))
    if name == "url":
        return float(gold.rstrip("/") == str(pred).rstrip("/"))
    ratio = similarity(gold, str(pred))
    return ratio if ratio >= 0.6 else 0.0


def key_score(name: str, gold, pred) -> float:
    """How surely two list items speak of the same thing."""
    if not isinstance(gold, dict) or not isinstance(pred, dict):
        return similarity(json_text(gold), json_text(pred))
    if name == "paragraphs" and gold.get("label") is None and gold.get("number") is None:
        return float(pred.get("label") is None and pred.get("number") is None)
    # A null identifies nothing: two unnumbered items are not the same item.
    keys = [k for k in KEYS.get(name, ()) if gold.get(k) is not None] or [k for k in gold if isinstance(gold[k], str)][
        :2
    ]
    scores = [value_score(k, gold[k], pred.get(k)) for k in keys]
    if not scores:
        return 0.0
    if name in ("agenda", "items", "rows", "reports", "sections", "tables", "rag_tables"):
        return max(scores[:2]) * 0.75 + sum(scores) / len(scores) * 0.25
    return sum(s * w for s, w in zip(scores, (3, 1, 1, 1), strict=False)) / sum((3, 1, 1, 1)[: len(scores)])


def json_text(value) -> str:
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def weight(gold) -> float:
    """How much a gold value counts among its siblings."""
    if isinstance(gold, dict):
        return sum(map(weight, gold.values())) or 1.0
    if isinstance(gold, list) and gold:
        return 1.0 + sum(map(weight, gold)) / len(gold) ** 0.5
    return 1.0


def aligned(keyed: list[list[float]]) -> list[tuple[int, int]]:
    """The pairs of row and column, in order, with the highest total key score. It uses dynamic programming."""
    n, m = len(keyed), len(keyed[0])
    best = [[0.0] * (m + 1) for _ in range(n + 1)]
    for i in reversed(range(n)):
        for j in reversed(range(m)):
            take = keyed[i][j] + best[i + 1][j + 1] if keyed[i][j] >= MIN_KEY_SCORE else -1.0
            best[i][j] = max(take, best[i + 1][j], best[i][j + 1])
    pairs = []
    i = j = 0
    while i < n and j < m:
        if keyed[i][j] >= MIN_KEY_SCORE and abs(best[i][j] - (keyed[i][j] + best[i + 1][j + 1])) < 1e-9:
            pairs.append((i, j))
            i += 1
            j += 1
        elif best[i][j] == best[i + 1][j]:
            i += 1
        else:
            j += 1
    return pairs


def list_score(name: str, gold: list, pred: list) -> dict:
    """Align two lists in order and score them."""
    if not gold and not pred:
        return {"score": 1.0, "pairs": [], "gold": 0, "pred": 0}
    if not gold or not pred:
        return {"score": 0.0, "pairs": [], "gold": len(gold), "pred": len(pred)}
    keyed = [[key_score(name, g, p) for p in pred] for g in gold]
    n, m = len(gold), len(pred)
    if name in ("minutes", "reports") and n == m == 1 and isinstance(gold[0], dict) and isinstance(pred[0], dict):
        keyed = [[1.0]]
    pairs = aligned(keyed)
    if not pairs:
        return {"score": 0.0, "pairs": [], "gold": n, "pred": m}
    f1 = 2 * len(pairs) / (n + m)
    weights = [weight(gold[i]) for i, _ in pairs]
    accuracy = sum(w * item_score(name, gold[i], pred[j]) for w, (i, j) in zip(weights, pairs, strict=False)) / sum(
        weights
    )
    return {"score": f1 * accuracy, "pairs": pairs, "gold": n, "pred": m, "f1": f1, "accuracy": accuracy}


def item_score(name: str, gold, pred) -> float:
    if not isinstance(gold, dict):
        return value_score(name, gold, pred)
    if not isinstance(pred, dict):
        return 0.0
    if name in ("portfolio_holders", "people"):
        return float(same_person(gold, pred))
    fields = [k for k in gold if k in DERIVED or k in pred or gold[k] is not None]
    scores = [DERIVED[k](gold[k], pred) if k in DERIVED else value_score(k, gold[k], pred.get(k)) for k in fields]
    weights = [weight(gold[k]) for k in fields]
    return sum(w * s for w, s in zip(weights, scores, strict=False)) / sum(weights) if scores else 1.0


def implications(gold: list, pred: dict) -> float:
    kinds = [str(x.get("kind") or "") if isinstance(x, dict) else str(x) for x in pick(pred, "implications", list)]
    gold = [x.get("kind", "") if isinstance(x, dict) else str(x) for x in gold]
    return list_score("kind", gold, kinds)["score"]


def numbered(gold: list, pred: dict) -> float:
    found = pick(pred, "numbered_paragraphs", list) or [
        p["number"]
        for part in pick(pred, "content", list)
        for p in pick(part, "paragraphs", list)
        if pick(p, "number", str)
    ]
    return list_score("number", gold, [str(x).rstrip(".") for x in found])["score"]


DERIVED = {"implications": implications, "numbered_paragraphs": numbered}


def show_list(name: str, gold: list, pred: list, out, depth: int = 1) -> None:
    result = list_score(name, gold, pred)
    pad = "  " * depth
    paired_gold = {i for i, _ in result["pairs"]}
    paired_pred = {j for _, j in result["pairs"]}
    for i, g in enumerate(gold):
        if i not in paired_gold:
            print(f"{pad}missed  {name}: {brief(g)}", file=out)
    for j, p in enumerate(pred):
        if j not in paired_pred:
            print(f"{pad}extra   {name}: {brief(p)}", file=out)
    for i, j in result["pairs"]:
        g, p = gold[i], pred[j]
        if not isinstance(g, dict):
            continue
        p = p if isinstance(p, dict) else {}
        for k, v in g.items():
            s = DERIVED[k](v, p) if k in DERIVED else value_score(k, v, p.get(k))
            if s >= 0.995:
                continue
            if isinstance(v, list) and k not in DERIVED:
                print(f"{pad}{name} {brief(g, 40)} . {k}: {s:.2f}", file=out)
                show_list(k, v, pick(p, k, list), out, depth + 1)
            else:
                print(
                    f"{pad}wrong   {name} {brief(g, 40)} . {k}: want {brief(v)} got {brief(p.get(k))} ({s:.2f})",
                    file=out,
                )


def brief(value, width: int = 90) -> str:
    if isinstance(value, dict):
        value = (
            value.get("ref")
            or value.get("number")
            or value.get("title")
            or value.get("text")
            or value.get("name")
            or value.get("person")
            or value
        )
        if isinstance(value, dict):
            value = value.get("name") or value
    text = json_text(value).encode("utf8", "backslashreplace").decode("utf8")
    return text if len(text) <= width else text[: width - 1] + "…"


def score(gold: dict, pred: dict, show: bool = False, out=sys.stdout) -> dict[str, float]:
    """Score of every part of the gold facts, by name."""
    scores = {}
    pred = pred if isinstance(pred, dict) else {}
    for name, expected in gold.items():
        if name == "diagnostics_expected" or name.startswith("_"):
            continue
        actual = pred.get(name)
        if isinstance(expected, list):
            scores[name] = list_score(name, expected, actual if isinstance(actual, list) else [])["score"]
            if show and scores[name] < 0.995:
                show_list(name, expected, actual if isinstance(actual, list) else [], out)
        else:
            scores[name] = value_score(name, expected, actual)
            if show and scores[name] < 0.995:
                found = actual if isinstance(actual, dict) else {}
                for k, v in expected.items() if isinstance(expected, dict) else ():
                    s = value_score(k, v, found.get(k))
                    if s < 0.995:
                        print(f"  wrong   {name}.{k}: want {brief(v)} got {brief(found.get(k))} ({s:.2f})", file=out)
    return scores
