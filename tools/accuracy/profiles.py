"""Score how many errors a profile repairs, and whether it ever does harm.

Each agenda or set of minutes is parsed without a profile, and then with two that are made from its gold facts:

    true      its council, committee, members and one item example, as a user would write before seeing any error
    repair    an entry for each error, as a user would add after seeing the result

A paper is harmed if either profile adds to its errors of any kind of fact.
"""

import json
import re
import sys
from collections import Counter
from pathlib import Path

import agendaparse
from tools.accuracy import facts
from tools.accuracy.common import cases_in, command_line
from tools.accuracy.facts import records

REPAIRABLE = {"council", "committee", "member", "attendance", "agenda item", "minute item"}
MEMBER_STATUSES = ("present", "apologies", "absent")
MAX_ENTRIES = 100
MAX_NAME_CHARS = 60
MAX_HEADING_CHARS = 200
TITLE_START_CHARS = 12


def meetings(pack):
    return records(pack.get("meeting")) + records(pack.get("minutes"))


def titled_items(pack):
    return [item for item in items(pack) if item.get("title")]


def items(pack):
    return records(pack.get("agenda")) + [item for meeting in meetings(pack) for item in records(meeting.get("items"))]


def people(pack):
    attendance = [entry for meeting in meetings(pack) for entry in records(meeting.get("attendance"))]
    return records(pack.get("membership")) + attendance


def entries(texts, max_chars=MAX_NAME_CHARS):
    """The texts that a list in a profile can hold."""
    return sorted({text for text in texts if text and 2 < len(text) <= max_chars})[:MAX_ENTRIES]


def member_names(listed):
    members = [entry for entry in listed if entry.get("status", "present") in MEMBER_STATUSES]
    return [name for name in entries(member["person"].get("name") for member in members) if " " in name]


def body_names(gold):
    councils = entries(meeting.get("council") for meeting in meetings(gold))
    committees = entries(meeting.get("committee") for meeting in meetings(gold))
    return {"council": councils[0] if councils else None, "committees": {name: [] for name in committees}}


def true_profile(gold):
    top_level = [item for item in titled_items(gold) if not item.get("level")]
    examples = entries(f"{item.get('number') or ''} {item['title']}".strip() for item in top_level)
    return body_names(gold) | {"members": member_names(people(gold)), "item_examples": examples[:1]}


def resembles(wanted, title):
    return facts.same("title", wanted, title) or wanted[:TITLE_START_CHARS] in title or title in wanted


def heading_errors(gold, found):
    """The titles that were missed, and those of the top-level items that resemble none in the gold."""
    wanted = [item["title"] for item in titled_items(gold)]
    if not wanted:
        return [], []
    given = titled_items(found)
    missed = [title for title in wanted if not any(facts.same("title", title, item["title"]) for item in given)]
    top_level = [item["title"] for item in given if not item.get("level")]
    return missed, [title for title in top_level if not any(resembles(expected, title) for expected in wanted)]


def people_errors(gold, found):
    """The people who were missed, and the false names that share no word with theirs."""
    if not people(gold):
        return [], []
    pairs = list(facts.paired("attendance", people(gold), people(found)))
    missed = [wanted for wanted, given in pairs if given is None]
    missed_words = {word for entry in missed for word in entry["person"]["name"].split()}
    false = [given["person"]["name"] for wanted, given in pairs if wanted is None]
    return missed, [name for name in false if missed_words.isdisjoint(name.split())]


def repair_profile(gold, found):
    found = {part: found.get(part) for part in gold}
    missed_headings, false_headings = heading_errors(gold, found)
    missed_people, false_people = people_errors(gold, found)
    return body_names(gold) | {
        "members": member_names(missed_people),
        "headings": entries(missed_headings, MAX_HEADING_CHARS),
        "ignore": {"headings": entries(false_headings, MAX_HEADING_CHARS), "people": entries(false_people)},
    }


def parse(file, profile=None):
    """The result as JSON. A profile that is refused is reported and left out."""
    filled = {key: value for key, value in (profile or {}).items() if value}
    try:
        return json.loads(agendaparse.parse(file, ocr=False, profile=filled or None).to_json())
    except agendaparse.UsageError as error:
        print(f"{file.parent.name}: {' '.join(str(error).split())}")
        return parse(file) if profile else {}


def errors(gold, found):
    return Counter(kind for kind, verdict, _ in facts.count(gold, facts.cued_only(gold, found)) if verdict != "right")


def score_paper(file, gold, show):
    """The counts of one paper. They are empty for a report, a scan or a paper that is taken for another kind."""
    if gold.get("reports") or not (items(gold) or people(gold)):
        return Counter()
    found = parse(file)
    if not (items(found) or meetings(found)):
        return Counter()
    before = errors(gold, found)
    with_true = errors(gold, parse(file, true_profile(gold)))
    with_repair = errors(gold, parse(file, repair_profile(gold, found)))
    new = (with_true - before) | (with_repair - before)
    left = {kind: count for kind, count in with_repair.items() if kind in REPAIRABLE}
    if show and (new or left):
        print(f"{file.parent.name}/{file.name}: new errors {dict(new)}; not repaired {left}")
    repairable = sum(before[kind] for kind in REPAIRABLE)
    return Counter(papers=1, harmed=1 if new else 0, errors=repairable, repaired=repairable - sum(left.values()))


def main(arguments=None):
    parser = command_line(__doc__)
    parser.add_argument("suites", type=Path, nargs="+")
    parser.add_argument("--cases", default=".", metavar="REGEX", help="only papers whose FOLDER/FILE matches")
    parser.add_argument("--min-repaired", type=float, default=0.0, help="share of the errors")
    parser.add_argument("--max-harmed", type=float, default=1.0, help="share of the papers")
    options = parser.parse_args(arguments)
    total = Counter()
    for suite in options.suites:
        for name, file, gold in cases_in(suite):
            if re.search(options.cases, name):
                total.update(score_paper(file, gold, options.show))
    print(
        f"{total['repaired']} of {total['errors']} errors in names, people and items are repaired; "
        f"{total['harmed']} of {total['papers']} papers are harmed"
    )
    repairs_enough = total["repaired"] >= options.min_repaired * total["errors"]
    harms_few = total["harmed"] <= options.max_harmed * total["papers"]
    return 0 if total["papers"] and repairs_enough and harms_few else 1


if __name__ == "__main__":
    sys.exit(main())
