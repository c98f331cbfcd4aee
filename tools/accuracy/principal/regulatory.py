"""A minute of planning, licensing or interests is right if its records are those labelled.

A label lists every accepted value. In "Land at {Mill Lane}, Aslow", the value must have the words in braces and may
have the others. A record that is `optional` may be absent. A declaration need not be linked to its business, because
the manual promises no link where it is uncertain, but a wrong link is a fault.
"""

import re
from collections import defaultdict

from tools.accuracy.principal.minutes_forms import NUMBER, later_numbers, own_items, render_minutes
from tools.accuracy.principal.words import words

FIELDS = ("reference", "site", "proposal", "outcome")
SIDES = ("ayes", "noes", "abstentions")


def render(case, form):
    return render_minutes(case, case["lines"], form)


def faults(case, pack):
    items = [item for item in own_items(pack) if item.number not in later_numbers(case)]
    if len(pack.minutes) != 1 or NUMBER not in [item.number for item in items]:
        yield "wrong items"
        return
    if case["kind"] == "planning":
        yield from _faults_of_applications(case["applications"], items)
        yield from _faults_of_votes(case["votes"], items)
    elif case["kind"] == "licence":
        yield from _faults_of_licence(case, items)
    else:
        yield from _faults_of_interests(case["declarations"], items, pack.minutes[0])
    if case["decision"] not in (None, any(item.resolutions for item in items)):
        yield "missed decision" if case["decision"] else "false decision"


def _faults_of_applications(labels, items):
    found = [application for item in items for application in item.applications]
    for label in labels:
        same = [application for application in found if _fits(application.reference, label["reference"])]
        best = min(same or found, key=lambda application: len(_wrong_fields(label, application)), default=None)
        if best is not None and (same or best.reference is None or not label.get("optional")):
            found.remove(best)
            yield from _wrong_fields(label, best)
        elif not label.get("optional"):
            yield f"missed application {label['reference'][0]}"
    for application in found:
        yield f"false application {application.reference}"


def _wrong_fields(label, application):
    values = {field: getattr(application, field) for field in FIELDS}
    return [f"{field}: {value}" for field, value in values.items() if not _fits(value, label[field])]


def _fits(value, accepted):
    if value is None:
        return None in accepted
    for whole in filter(None, accepted):
        core = re.search(r"{(.*)}", whole)
        if _has_words(value, core[1] if core else whole) and _has_words(whole, value):
            return True
    return False


def _has_words(text, part):
    return f" {_plain(part)} " in f" {_plain(text)} "


def _plain(text):
    return " ".join(words(text))


def _faults_of_votes(labels, items):
    voted = [motion for item in items for motion in item.motions if _counts(motion) != [None] * len(SIDES)]
    for label in labels:
        motion = next((motion for motion in voted if _has_counts(motion, label["counts"])), None)
        if motion is not None:
            voted.remove(motion)
            if motion.outcome not in (label["outcome"], None):
                yield f"reversed vote {_counts(motion)}"
        elif not label.get("optional"):
            yield f"missed vote {label['counts']}"
    for motion in voted:
        yield f"wrong vote {_counts(motion)}"


def _counts(motion):
    return [getattr(motion.vote, side).count if motion.vote else None for side in SIDES]


def _has_counts(motion, accepted):
    return all(count in counts for count, counts in zip(_counts(motion), accepted, strict=True))


def _faults_of_licence(case, items):
    decided = _plain(" ".join(resolution.text for item in items for resolution in item.resolutions))
    for phrases in case["says"]:
        if decided and not any(_plain(phrase) in decided for phrase in phrases.split("|")):
            yield f"the decision lacks {phrases}"
    for item in items:
        for application in item.applications:
            if application.outcome not in case["outcomes"]:
                yield f"outcome: {application.outcome}"


def _faults_of_interests(labels, items, minutes):
    groups = defaultdict(list)
    for declaration in (declaration for item in items for declaration in item.declarations):
        who = declaration.person.name if declaration.person else declaration.who
        own = [at for at, label in enumerate(labels) if any(_has_words(who, name) for name in label["who"])]
        if own:
            groups[min(own, key=lambda at: declaration.kind not in labels[at]["kind"])].append(declaration)
        else:
            yield f"false declaration of {who}"
    business = [item for item in minutes.items if item not in items]
    for at, label in enumerate(labels):
        if groups[at]:
            yield from (
                f"{label['who'][0]}: {fault}" for fault in _faults_of_member(label, groups[at], business, minutes)
            )
        elif not label.get("optional"):
            yield f"missed declaration of {label['who'][0]}"


def _faults_of_member(label, declarations, business, minutes):
    for field in ("kind", "withdrew"):
        for value in {getattr(declaration, field) for declaration in declarations} - set(label[field]):
            yield f"{field} {value}"
    numbers = sorted({number for declaration in declarations for number in declaration.items})
    if numbers not in map(sorted, label["items"]):
        yield f"items {numbers}"
    for item in business:
        is_linked = any(declaration in declarations for declaration in minutes.declarations_for(item))
        if is_linked and item.number not in label["concerns"]:
            yield f"linked to {item.number}"
