"""Score agendaparse on small, plain packs, each rendered in several forms.

facts   the share of tagged values that are right; a person or a RAG row is one fact
clean   packs with every fact right and no false record
lost    packs in which a report or a RAG table is missing, or another part has no fact right
silent  lost packs whose needs_review is false, or for which an extract function gives no warning

Case, punctuation, honorifics and a leading "that", "the", "Report:" or "Item 3:" are ignored.
The limits are shares from 0 to 1 and apply to the summary line. The exit code is 1 if one is missed.
"""

import argparse
import re
import sys
import tempfile
import warnings
from collections import defaultdict
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path

import agendaparse
from tools.accuracy.plain_forms import FORMS, TAG, bare, read_pack, render

PARTS = ("membership", "agenda", "minutes", "reports", "rag_tables")
MEETING_TAGS = {"co": "council", "cm": "committee", "dt": "date", "tm": "time", "vn": "venue"}
MEMBER_TAGS = {"ch": "chair", "vc": "vice_chair", "m": "member", "sub": "substitute"}
MEMBER_TAGS |= {"coopt": "co_opted", "exoff": "ex_officio"}
ATTENDANCE_TAGS = {"pr": "present", "ap": "apologies"}
REPORT_TAGS = {"rt": "title", "ra": "author", "rs": "status", "rk": "key", "rc": "contact", "rp": "holder"}
ROW_TAGS = {"gn": "ref", "gt": "desc", "gs": "status"}
ROW_FIELDS = {"desc": "title", "owner": "lead", "note": "commentary"}
STATUSES = {
    "red": r"r|red\b.*|off track|off target",
    "amber": r"a|amber\b.*|at risk",
    "green": r"g|green\b.*|on track|on target",
    "complete": r"completed?",
    "not_started": r"not started",
}
PREFIX = re.compile(
    r"^(?:(?:the|that|mrs?|ms|miss|dr|(?:officer |clerk s )?report(?: on| \d)?|(?:agenda )?item \d|paper [a-z]) )+"
)


def words(value):
    """A value in lower case without punctuation."""
    return re.sub(r"[\W_]+", " ", str(value or "").lower()).strip()


def normal(value):
    """A value as it is compared."""
    return PREFIX.sub("", words(value))


def same(wanted, found):
    """Whether a value is expected and was found."""
    return bool(wanted) and normal(wanted) == normal(found)


@dataclass
class Record:
    """An expected agenda item, minute or report."""

    values: dict = field(default_factory=dict)
    texts: list = field(default_factory=list)  # its resolutions or recommendations
    lead_in: str = "that and"  # words printed on the same lines as those, which may be returned with them


class Expected:
    """The answers that the tags of a pack give."""

    def __init__(self, pack):
        self.meeting = {}
        self.members = {}
        self.attendance = {}
        self.agenda = []
        self.minutes = []
        self.reports = []
        self.tables = []
        self.minutes_date = None
        in_list = False
        for block in pack.blocks:
            tags = TAG.findall(" ".join([block.text, *(cell for row in block.rows for cell in row)]))
            listed = {ROW_TAGS[tag]: text for tag, text, _ in tags if tag in ROW_TAGS}
            if block.kind == "part" and block.part == "report":
                self.reports.append(Record())
            elif block.fields:
                self.tables.append([rag_row(zip(block.fields, row, strict=True)) for row in block.rows[1:]])
            elif listed:
                if not in_list:
                    self.tables.append([])
                self.tables[-1].append(rag_row(listed.items()))
            else:
                for tag, text, value in tags:
                    self.add(tag, value or (iso_date(text) if tag in ("dt", "md") else text), block)
            in_list = bool(listed)

    def add(self, tag, value, block):
        """Take in one tag."""
        if tag in MEETING_TAGS:
            self.meeting[MEETING_TAGS[tag]] = value
        elif tag in MEMBER_TAGS:
            self.members[value] = MEMBER_TAGS[tag]
        elif tag in ATTENDANCE_TAGS:
            self.attendance[value] = ATTENDANCE_TAGS[tag]
        elif tag == "md":
            self.minutes_date = value
        elif tag in ("an", "at", "mn", "mt"):
            items = self.agenda if tag in ("an", "at") else self.minutes
            if not items or "title" in items[-1].values:
                items.append(Record({"number": None}))
            items[-1].values["number" if tag in ("an", "mn") else "title"] = value
        elif tag == "pg":
            self.agenda[-1].values["pages"] = value
        elif tag in ("res", "rr"):
            record = (self.minutes if tag == "res" else self.reports)[-1]
            record.texts.append(value)
            record.lead_in += " " + words(TAG.sub("", block.line))
        else:
            self.reports[-1].values[REPORT_TAGS[tag]] = value


def iso_date(text):
    """The ISO form of a date such as "2nd May, 2024"."""
    return datetime.strptime(re.sub(r"(?<=\d)(st|nd|rd|th)", "", words(text)), "%d %B %Y").date().isoformat()


def rag_row(cells):
    """The fields of an expected RAG row, from pairs of a column's role and its text."""
    row = {ROW_FIELDS.get(role, role): bare(text) for role, text in cells if role != "x"}
    for status, pattern in STATUSES.items():
        if re.fullmatch(pattern, words(row["status"])):
            return row | {"status": status}
    raise ValueError(f"unknown status: {row['status']}")


@dataclass
class Score:
    """How one part of one document came out."""

    right: int = 0
    misses: list = field(default_factory=list)
    false: list = field(default_factory=list)
    lost: bool = False
    flagged: bool = False

    def fact(self, name, wanted, found, right=None):
        """Count a fact, comparing the values unless told whether it is right."""
        if same(wanted, found) if right is None else right:
            self.right += 1
        else:
            self.misses.append(f"{name}: wanted {wanted!r}, found {found!r}")

    def pair(self, wanted, found, describe, *tests):
        """Pair each expected record with a found one or None, best test first. Those left over are false."""
        left, partners = list(found), [None] * len(wanted)
        for test in tests:
            for index, record in enumerate(wanted):
                if partners[index] is None and (matches := [other for other in left if test(record, other)]):
                    partners[index] = matches[0]
                    left.remove(matches[0])
        self.false += map(describe, left)
        return list(zip(wanted, partners, strict=True))

    def people(self, wanted, found):
        """Score names with their role or attendance."""
        for name, entry in self.pair(list(wanted), found, repr, lambda name, entry: same(name, entry[0])):
            self.fact(f"person {name}", wanted[name], entry and entry[1])

    def items(self, wanted, found):
        """Score the numbers and titles of agenda items or minutes, and return the pairs."""
        pairs = self.pair(
            wanted,
            found,
            lambda item: f"item {item.number} {item.title!r}",
            lambda record, item: same(record.values["title"], item.title),
            lambda record, item: same(record.values["number"], item.number),
        )
        for record, item in pairs:
            number, title = record.values["number"], record.values["title"]
            right = item is not None and words(number) == words(item.number) and same(title, item.title)
            self.fact("item", (number, title), item and (item.number, item.title), right)
        return pairs

    def texts(self, name, record, found):
        """Score resolutions or recommendations: each must be whole and not run on into other text."""
        holders = [entry.text for entry in found if any(normal(text) in words(entry.text) for text in record.texts)]
        self.false += [f"{name} {entry.text!r}" for entry in found if entry.text not in holders]
        for text in record.texts:
            holder = next((holder for holder in holders if normal(text) in words(holder)), None)
            rest = words(holder)
            for known in record.texts:
                rest = rest.replace(words(known) if words(known) in rest else normal(known), " ", 1)
            self.fact(name, text, holder, bool(holder) and set(rest.split()) <= {"the", *record.lead_in.split()})


def score_meeting(score, expected, meeting):
    """Score the council, committee, date, time and venue."""
    for name, wanted in expected.meeting.items():
        found = str(getattr(meeting, name, None) or "")
        score.fact(name, wanted, (found[:5] if name == "time" else found) or None)


def score_membership(score, expected, members):
    """Score the members and their roles."""
    score.people(expected.members, [(member.person.name, member.role) for member in members])


def score_agenda(score, expected, items):
    """Score the items and their page ranges."""
    for record, item in score.items(expected.agenda, items):
        if "pages" in record.values:
            score.fact("pages", record.values["pages"], item and item.pages and (item.pages.first, item.pages.last))


def score_minutes(score, expected, sets):
    """Score the date, attendance, items and resolutions of the one set of minutes."""
    score.fact("date", expected.minutes_date, next((str(minutes.date) for minutes in sets if minutes.date), None))
    score.false += ["set of minutes" for _ in sets[1:]]
    people = [(entry.person.name, entry.status) for minutes in sets for entry in minutes.attendance]
    score.people(expected.attendance, [person for person in people if person[1] in ATTENDANCE_TAGS.values()])
    for record, item in score.items(expected.minutes, [item for minutes in sets for item in minutes.items]):
        score.texts("resolution", record, item.resolutions if item else [])


def report_values(report):
    """For each tagged value of a report, the places where the data model may hold it."""
    contacts = [value for contact in report.contact_officers for value in (contact.name, contact.role) if value]
    signatories = [value for signatory in report.signatories for value in (signatory.name, signatory.role) if value]
    return {
        "title": [report.title],
        "author": [report.author] if report.author else contacts + signatories,
        "status": [report.status or report.purpose],
        "key": [{True: "Yes", False: "No"}.get(report.key_decision)],
        "contact": contacts,
        "holder": [person.name for person in report.portfolio_holders],
    }


def score_reports(score, expected, reports):
    """Score each report's title block and recommendations."""
    for record, report in score.pair(
        expected.reports,
        reports,
        lambda report: f"report {report.title!r}",
        lambda record, report: normal(record.values["title"]) in words(report.title),
        lambda record, report: any(normal(record.texts[0]) in words(entry.text) for entry in report.recommendations),
        lambda record, report: same(record.values.get("author"), report.author),
    ):
        score.lost |= report is None
        for name, wanted in record.values.items():
            found = report_values(report)[name] if report else []
            score.fact(name, wanted, found or None, any(same(wanted, value) for value in found))
        score.texts("recommendation", record, report.recommendations if report else [])


def score_rag_tables(score, expected, tables):
    """Score the rows, however they are divided into tables."""
    pairs = score.pair(
        [row for table in expected.tables for row in table],
        [row for table in tables for row in table.rows],
        lambda row: f"row {row.ref} {row.title!r} {row.status}",
        lambda wanted, row: same(wanted["title"], row.title),
        lambda wanted, row: same(wanted.get("ref"), row.ref),
        lambda wanted, row: words(wanted["title"]) in words([row.title, *row.cells.values()]),
    )
    for wanted, row in pairs:
        wrong = {name: value for name, value in wanted.items() if not same(value, getattr(row, name, None))}
        score.fact("row", wrong, row and {name: getattr(row, name) for name in wrong}, not wrong)
    found = [wanted for wanted, row in pairs if row]
    score.lost = any(all(row not in found for row in table) for table in expected.tables)


SCORERS = {
    "meeting": score_meeting,
    "membership": score_membership,
    "agenda": score_agenda,
    "minutes": score_minutes,
    "reports": score_reports,
    "rag_tables": score_rag_tables,
}


def cut(pack, part):
    """One part of a pack alone. A RAG table inside another paper is taken with the heading just above it."""
    name = {"reports": "report", "rag_tables": "rag"}.get(part, part)
    blocks, previous = [], pack.blocks[0]
    for block in pack.blocks:
        if block.part == name:
            blocks.append(block)
        elif name == "rag" and (block.fields or "{gs:" in block.text):
            blocks += [previous, block] if previous.kind == "heading" else [block]
        if block.kind != "blank":
            previous = block
    return replace(pack, blocks=blocks)


def extractor(part, options):
    """The function that reads one part alone, or None if the document is to be parsed."""
    return getattr(agendaparse, f"extract_{part}") if options.parts and not options.parse else None


def read(path, parts, extract):
    """Return what agendaparse finds for each part, and whether it asks for review."""
    text = path.read_text(encoding="utf-8") if path.suffix == ".txt" else None
    if extract:
        with warnings.catch_warnings(record=True, action="always", category=agendaparse.AgendaParseWarning) as caught:
            records = extract(path) if text is None else extract(text=text)
        return {parts[0]: records}, any(warning.category is agendaparse.AgendaParseWarning for warning in caught)
    result = agendaparse.parse(path, ocr=False) if text is None else agendaparse.parse_text(text)
    return {part: getattr(result, part) for part in parts}, result.quality.needs_review


def score_document(path, expected, parts, extract):
    """Return the Score of each part. A document that is refused loses everything, but not in silence."""
    try:
        found, flagged = read(path, parts, extract)
    except agendaparse.AgendaParseError as error:
        print(f"refused {path}: {error}", file=sys.stderr)
        found, flagged = dict.fromkeys(parts, ()), True
    scores = {part: Score(flagged=flagged) for part in parts}
    for part, score in scores.items():
        SCORERS[part](score, expected, found[part])
        score.lost |= part != "rag_tables" and not score.right  # a row can be found without being right
    return scores


def show(label, scores):
    """Print what went wrong in a document."""
    for part, score in scores.items():
        losses = ["LOST, flagged" if score.flagged else "LOST, silent"] if score.lost else []
        for line in [*losses, *score.misses, *(f"false {record}" for record in score.false)]:
            print(f"{label} {part}: {line}")


def summarise(label, documents):
    """Print a line for some documents, each a list of Scores. Return the shares: facts, clean, silent."""
    scores, count = [score for document in documents for score in document], len(documents)
    right = sum(score.right for score in scores)
    facts = right + sum(len(score.misses) for score in scores)
    clean = sum(not any(score.misses or score.false for score in document) for document in documents)
    lost = sum(any(score.lost for score in document) for document in documents)
    silent = sum(any(score.lost and not score.flagged for score in document) for document in documents)
    print(
        f"{label:<20} facts {right / facts:.3f} ({right}/{facts})  clean {clean / count:.3f} ({clean}/{count})  "
        f"silent {silent / count:.3f} ({silent}/{count})  lost {lost}  false {sum(len(s.false) for s in scores)}"
    )
    return right / facts, clean / count, silent / count


def run(paths, options, folder):
    """Score every pack in every form and print the figures. Return the summary's shares and the worst form's facts."""
    by_part, by_form = defaultdict(list), defaultdict(list)
    forms = options.forms or (["text", "typeset"] if options.parts else FORMS)
    for path in paths:
        pack = read_pack(path.read_text(encoding="utf-8"))
        expected = Expected(pack)
        pieces = {part: cut(pack, part) for part in PARTS} if options.parts else {"whole": pack}
        for name, piece in pieces.items():
            parts = [name] if options.parts else list(SCORERS)
            for form in forms:
                document = render(piece, form, folder / path.stem / name)
                scores = score_document(document, expected, parts, extractor(name, options))
                by_form[form].append(list(scores.values()))
                for part, score in scores.items():
                    by_part[f"{part} {form}" if options.parts else part].append([score])
                if options.show:
                    show(f"{path.stem} {form}", scores)
    for label, documents in by_part.items():
        summarise(label, documents)
    worst_form = min(summarise(form, documents)[0] for form, documents in by_form.items())
    return summarise("all", [document for documents in by_form.values() for document in documents]), worst_form


def main(arguments=None):
    """Run the command."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="a folder of marked-up .txt packs")
    parser.add_argument("--forms", nargs="+", choices=FORMS, help="default: all, or text and typeset with --parts")
    parser.add_argument("--parts", action="store_true", help="score each of the five parts alone")
    parser.add_argument("--parse", action="store_true", help="with --parts, use parse and not the extract functions")
    parser.add_argument("--show", action="store_true", help="list every miss and false record")
    parser.add_argument("--cases", default="", metavar="REGEX", help="only packs whose names match")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="leave the rendered files here")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="only every Nth pack")
    parser.add_argument("--min-facts", type=float, default=0, metavar="SHARE")
    parser.add_argument("--min-form", type=float, default=0, metavar="SHARE", help="of facts, in each form")
    parser.add_argument("--min-clean", type=float, default=0, metavar="SHARE")
    parser.add_argument("--max-silent", type=float, default=1, metavar="SHARE")
    options = parser.parse_args(arguments)
    if not all(
        0 <= limit <= 1 for limit in (options.min_facts, options.min_form, options.min_clean, options.max_silent)
    ):
        parser.error("limits are shares from 0 to 1")
    paths = [path for path in sorted(options.folder.glob("*.txt")) if re.search(options.cases, path.stem)]
    if not paths:
        parser.error("no packs found")
    if options.parts:
        print("read with:", ", ".join(f"extract_{part}" if extractor(part, options) else "parse" for part in PARTS))
    with tempfile.TemporaryDirectory() as temporary:
        (facts, clean, silent), worst_form = run(paths[:: options.every], options, options.keep or Path(temporary))
    if worst_form < options.min_form:
        return 1
    return 1 if facts < options.min_facts or clean < options.min_clean or silent > options.max_silent else 0


if __name__ == "__main__":
    sys.exit(main())
