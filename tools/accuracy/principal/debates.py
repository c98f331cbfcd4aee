"""A debate is right if its motions are those labelled, in order, and it has a decision exactly if the label says so.

A label lists every accepted value ("*" accepts any). A motion that is `optional` may be absent. One that `may_split`
may be an original without an outcome and a substantive motion. A list of voters that starts with "?" may be empty, and
"a|b" accepts either name. A count that is not printed may be the number of names.
"""

from itertools import chain, permutations, product

from tools.accuracy.principal.minutes_forms import NUMBER, own_items, render_minutes
from tools.accuracy.principal.words import words

SIDES = ("ayes", "noes", "abstentions")
MAX_LEAD_IN_CHARS = 12  # before the labelled first words of a motion
MAX_REORDERED = 7  # motions; more are compared only in the order of their labels
_UNDECIDED = {"kinds": ["original"], "outcome": [None], "counts": [[None]] * 3, "voters": [[]] * 3, "unanimous": False}


def render(case, form):
    return render_minutes(case, case["lines"], form)


def faults(case, pack):
    items = own_items(pack)
    if NUMBER not in [item.number for item in items]:
        yield "wrong items"
        return
    motions = [motion for item in items for motion in item.motions]
    yield from min(_faults_of_pairings(case["motions"], motions), key=len, default=[f"{len(motions)} motions"])
    if case["decision"] not in (None, any(item.resolutions for item in items)):
        yield "missed decision" if case["decision"] else "false decision"


def _faults_of_pairings(labels, motions):
    """Yield the faults of each accepted way to give every motion a label."""
    for choice in product(*map(_readings, labels)):
        wanted = list(chain(*choice))
        if len(wanted) != len(motions):
            continue
        table = [[list(_compare(label, motion)) for motion in motions] for label in wanted]
        indices = range(len(motions))
        for order in permutations(indices) if len(motions) <= MAX_REORDERED else [indices]:
            fixed = [at for label, at in zip(wanted, order, strict=True) if _has_fixed_place(label, motions[at])]
            if fixed == sorted(fixed):
                yield [fault for row, at in zip(table, order, strict=True) for fault in row[at]]


def _readings(label):
    """Yield each list of motions that one label accepts."""
    yield [label]
    if label.get("may_split"):
        movers = {role: [*label[role], None] for role in ("proposer", "seconder")}
        yield [label | _UNDECIDED, label | movers | {"kinds": ["substantive"], "text": None}]
    if label.get("optional"):
        yield []


def _has_fixed_place(label, motion):
    """Only a motion with a mover of its own has a certain place in the order."""
    return {None, "*"}.isdisjoint(label["proposer"]) and motion.kind != "substantive"


def _compare(label, motion):
    for role in ("proposer", "seconder"):
        if "*" not in label[role] and not _is_named(getattr(motion, role), label[role]):
            yield f"the {role} is not {label[role][0]}"
    for value, accepted in ((motion.outcome, label["outcome"]), (motion.kind, label["kinds"])):
        if {value, "*"}.isdisjoint(accepted):
            yield f"{value}, not {accepted[0]}"
    for name, counts, voters in zip(SIDES, label["counts"], label["voters"], strict=True):
        if not _is_right_side(getattr(motion.vote, name, None), counts, voters):
            yield f"wrong {name}"
    if label.get("unanimous") and not (motion.vote and motion.vote.unanimous):
        yield "not unanimous"
    if label.get("text") and not _has_wording(motion.text, label["text"]):
        yield f"wording: {motion.text}"


def _is_right_side(side, counts, voters):
    count, people = (side.count, side.people) if side is not None else (None, ())
    if voters[:1] == ["?"]:
        voters = voters[1:] if people else []
    if counts == [None]:
        counts = [None, len(voters)]
    if {count, "*"}.isdisjoint(counts) or len(people) != len(voters):
        return False
    return all(any(_is_named(person, voter.split("|")) for person in people) for voter in voters)


def _is_named(person, names):
    if person is None:
        return None in names
    return any(f" {_plain(name)}" in f" {_plain(person.name)} {_plain(person.raw)}" for name in names if name)


def _has_wording(text, label):
    """Whether a motion starts and ends with the labelled words. "*" has no words, so any text does."""
    if not text:
        return label["optional"]
    found = _plain(text)
    return 0 <= found.find(_plain(label["first"])) <= MAX_LEAD_IN_CHARS and found.endswith(_plain(label["last"]))


def _plain(text):
    return " ".join(words(text))
