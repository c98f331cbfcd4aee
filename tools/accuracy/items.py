"""Score single minute items against their labels.

Each item is put between two ordinary items in a plain set of minutes. The last figure is the share of items without an
error, not counting the details of interests.
"""

import html
import itertools
import re
import sys
from collections import Counter, defaultdict
from difflib import SequenceMatcher
from pathlib import Path

import agendaparse
from tools.accuracy.common import command_line, read_labels, share
from tools.accuracy.facts import SAME_TEXT

FIRST_TITLE = "Fire Safety Arrangements"
LAST_TITLE = "Allotment Rents"
COMMITTEES = {"planning": "Planning Committee", "licensing": "Licensing Sub-Committee", "motions": "Council"}
MOVERS = ("proposer", "seconder")
SIDES = ("ayes", "noes", "abstentions")
KIND_OF_FIELD = dict.fromkeys(MOVERS, "mover") | dict.fromkeys(SIDES, "count")
PROPOSER_WEIGHT = 10  # in pairing motions, the proposer outweighs all other fields


def html_table(rows):
    cells = ("<tr><td>" + row.removeprefix("| ").replace(" | ", "</td><td>") + "</td></tr>" for row in rows)
    return f"<table border=1>{''.join(cells)}</table>"


def minutes_with(item):
    """A web page of minutes. In the item's paragraphs, "# " starts another item and "| " a row of a table."""
    numbers = itertools.count(3)
    body = []
    for is_table, texts in itertools.groupby(map(html.escape, item["paragraphs"]), lambda text: text.startswith("| ")):
        if is_table:
            body.append(html_table(texts))
            continue
        for text in texts:
            body.append(f"<h2>{next(numbers)}. {text[2:]}</h2>" if text.startswith("# ") else f"<p>{text}</p>")
    chair, *members = item["present"]
    committee = COMMITTEES.get(item["topic"], "Policy Committee")
    return f"""<!doctype html><html lang=en><head><meta charset=utf-8><title>Minutes</title></head><body>\
<h1>Brackenshire District Council</h1>
<p><b>Minutes of a meeting of the {committee} held at the Town Hall, Wenbury on Tuesday 1 July 2031 at 7.00 pm</b></p>
<p><b>Present:</b> Councillors {chair} (Chair), {", ".join(members[:-1])} and {members[-1]}</p>
<h2>1. {FIRST_TITLE}</h2><p>RESOLVED that the new assembly point be approved.</p>
<h2>2. {html.escape(item["title"])}</h2>{"".join(body)}
<h2>{next(numbers)}. {LAST_TITLE}</h2><p>The Director introduced the report.</p>\
<p>RESOLVED that the rents be approved.</p>
<p>The meeting closed at 9.55 pm.</p></body></html>"""


def words(text):
    """A value as it is compared: "That the pier be let." gives "the pier be let"."""
    return re.sub(r"^(?:that|to|land at) ", "", " ".join(re.findall(r"\w+", str(text).lower())))


def is_same_decision(label, resolution):
    """Whether they have nearly the same words. A lead-in may be added, or left out of a sentence without a cue."""
    wanted = words(label["text"])
    found = words(resolution["text"])
    is_similar_in_length = len(found.split()) >= 3 and len(found) < 2 * len(wanted) + 40
    if label["form"] != "cued" and is_similar_in_length and (found in wanted or wanted in found):
        return True
    max_lead_in_chars = 200 if resolution["basis"] == "narrative" else 50
    if found.endswith(wanted) and len(found) - len(wanted) < max_lead_in_chars:
        return True
    return SequenceMatcher(None, wanted.split(), found.split(), autojunk=False).ratio() >= SAME_TEXT


def resolution_for(label, resolutions):
    """The resolution that a label describes, or None. A carried motion may stand for a decision in narrative."""
    matches = [resolution for resolution in resolutions if is_same_decision(label, resolution)]
    if label["form"] == "narrative":
        matches += [resolution for resolution in resolutions if resolution["basis"] == "motion"]
    return matches[0] if matches else None


def likeness(pair):
    label, record = pair
    agreeing = [field for field, value in label.items() if value is not None and value == record.get(field)]
    return sum(PROPOSER_WEIGHT if field == "proposer" else 1 for field in agreeing)


def paired(labels, records):
    """Yield pairs of a label and a record, the most alike first. A missing partner is {}."""
    labels, records = list(labels), list(records)
    while labels and records:
        label, record = max(itertools.product(labels, records), key=likeness)
        labels.remove(label)
        records.remove(record)
        yield label, record
    yield from ((label, {}) for label in labels)
    yield from (({}, record) for record in records)


def set_facts(kind, wanted, found):
    for value in wanted | found:
        yield kind, value if value in wanted else None, value if value in found else None


class Comparison:
    """A labelled item and its result. A fact is its kind, the value wanted and the value found; either may be None."""

    def __init__(self, item, pack):
        self.item = item
        self.minutes = pack["minutes"]

    def facts(self):
        """Yield the facts of each subject that the item has labels for."""
        for subject, compare in {
            "resolutions": self.decision_facts,
            "motions": self.motion_facts,
            "applications": self.application_facts,
            "declarations": self.declaration_facts,
            "apologies": self.apology_facts,
            "substitutes": self.substitute_facts,
            "interests": self.interest_facts,
        }.items():
            if subject in self.item:
                yield from compare(self.item[subject])

    def decision_facts(self, labels):
        unused = self.records("resolutions")
        for label in sorted(labels, key=lambda label: label["form"] == "optional"):
            if match := resolution_for(label, unused):
                unused.remove(match)
            if label["form"] != "optional":
                yield f"decision, {label['form']}", label["text"], label["text"] if match else None
        yield from self.false_decisions(labels, unused)

    def false_decisions(self, labels, resolutions):
        """Resolutions without a label are false, except those that are labelled only as a carried motion."""
        spare_motions = sum(motion.get("outcome") == "carried" for motion in self.item.get("motions", []))
        if any(label["form"] != "optional" for label in labels):
            spare_motions -= 1
        for resolution in resolutions:
            if resolution["basis"] == "cue":
                yield "decision, cued", None, resolution["text"]
            elif resolution["motion_index"] is not None and (spare_motions > 0 or "motions" not in self.item):
                spare_motions -= 1
            else:
                yield "decision, narrative", None, resolution["text"]

    def motion_facts(self, labels):
        motions = [
            {field: motion[field] for field in (*MOVERS, "outcome")}
            | {side: motion["vote"] and motion["vote"][side]["count"] for side in SIDES}
            for motion in self.records("motions")
        ]
        return self.field_facts("motion", labels, motions)

    def application_facts(self, labels):
        fields = ("reference", "site", "outcome")
        applications = [{field: record[field] for field in fields} for record in self.records("applications")]
        return self.field_facts("application", labels, applications)

    def field_facts(self, name, labels, records):
        """Compare records field by field. One that has only an outcome needs no partner."""
        for label, record in paired(map(self.normalised, labels), map(self.normalised, records)):
            stated = label or record
            if (label and record) or any(value for field, value in stated.items() if field != "outcome"):
                for field in stated:
                    yield f"{name} {KIND_OF_FIELD.get(field, field)}", label.get(field), record.get(field)

    def declaration_facts(self, names):
        found = set(map(self.declarer, self.records("declarations")))
        return set_facts("declarations", set(map(self.surname, names)), found)

    def apology_facts(self, names):
        found = {self.surname(entry["person"]) for entry in self.attendance() if entry["status"] == "apologies"}
        return set_facts("apologies", set(map(self.surname, names)), found)

    def substitute_facts(self, pairs):
        substitutes = [entry for entry in self.attendance() if entry["substituting_for"]]
        found = {(self.surname(entry["person"]), self.surname(entry["substituting_for"])) for entry in substitutes}
        return set_facts("substitutes", {tuple(map(self.surname, pair)) for pair in pairs}, found)

    def interest_facts(self, labels):
        declarations = self.records("declarations")
        for field in ("kind", "withdrew", "items"):
            yield from set_facts(f"interest {field}", self.details(labels, field), self.details(declarations, field))

    def details(self, interests, field):
        """The values of one field, each with the surname of the person who declared it."""
        values = [(self.declarer(interest), interest.get(field)) for interest in interests]
        if field == "items":
            return {(name, re.sub(r"\W", "", number.lower())) for name, numbers in values for number in numbers or ()}
        return {(name, value) for name, value in values if value is not None}

    def records(self, name):
        items = [item for minutes in self.minutes for item in minutes["items"]]
        return [record for item in items if item["title"] not in (FIRST_TITLE, LAST_TITLE) for record in item[name]]

    def attendance(self):
        return [entry for minutes in self.minutes for entry in minutes["attendance"]]

    def declarer(self, interest):
        return self.surname(interest["person"] or interest.get("who"))

    def surname(self, person):
        """The last word of a name. "The Chair" is the first of those present."""
        name = person["name"] if isinstance(person, dict) else person
        last = words(name).split()[-1] if name else None
        return self.surname(self.item["present"][0]) if last in ("chair", "chairman", "mayor") else last

    def normalised(self, record):
        return record | {
            field: self.surname(value) if field in MOVERS else words(value)
            for field, value in record.items()
            if value is not None
        }


def print_figures(facts):
    by_kind = defaultdict(list)
    for kind, wanted, found in facts:
        by_kind[kind].append((wanted, found))
    print(f"{'fact':24}{'gold':>6}{'precision':>11}{'recall':>8}")
    for kind, values in sorted(by_kind.items()):
        gold = sum(wanted is not None for wanted, _ in values)
        given = sum(found is not None for _, found in values)
        right = sum(wanted is not None and wanted == found for wanted, found in values)
        print(f"{kind:24}{gold:>6}{share(right, given):>11.3f}{share(right, gold):>8.3f}")


def is_wrong_outcome(kind, wanted, found):
    return kind.endswith("outcome") and None not in (wanted, found) and wanted != found


def main(arguments=None):
    parser = command_line(__doc__)
    parser.add_argument("items", type=Path)
    parser.add_argument("--only", default=".", metavar="REGEX", help="only the items whose id starts with this")
    parser.add_argument("--min", type=float, default=0.0, help="share of the items without an error")
    options = parser.parse_args(arguments)
    all_facts = []
    items, flagged = Counter(), Counter()
    for item in read_labels(options.items):
        if not re.match(options.only, item["id"]):
            continue
        pack = agendaparse.parse(minutes_with(item).encode())
        facts = list(Comparison(item, pack.model_dump(mode="json")).facts())
        all_facts += facts
        errors = [(kind, wanted, found) for kind, wanted, found in facts if wanted != found]
        verdict = "right" if all(kind.startswith("interest") for kind, _, _ in errors) else "faulty"
        items[verdict] += 1
        if pack.quality.needs_review:
            flagged[verdict] += 1
        if options.show:
            for kind, wanted, found in errors:
                print(f"{item['id']} {kind}: want {str(wanted)[:150]} | got {str(found)[:150]}")
    print_figures(all_facts)
    print(
        f"wrong outcomes: {sum(is_wrong_outcome(*fact) for fact in all_facts)}; flagged: {flagged['faulty']} of "
        f"{items['faulty']} faulty items, {flagged['right']} of {items['right']} right ones"
    )
    right = items["right"] / items.total()
    print(f"{items['right']} of {items.total()} items without an error: {right:.3f}")
    return 0 if right >= options.min else 1


if __name__ == "__main__":
    sys.exit(main())
