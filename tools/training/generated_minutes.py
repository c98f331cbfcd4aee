"""Minutes in random house styles, in the format of `minutes.txt`.

Real papers are mostly long and regular. These add short meetings, forgotten emphasis, and the lines inside an item that
look like its heading, in every combination of styles.
"""

import itertools
from collections.abc import Iterator
from random import Random

NUMBERS = ("{}. ", "{}. ", "{}. ", "{} ", "{} ", "{}) ", "31/{:03} ", "{}/31 ", "PL.{} ", "Item {} ", "", "", "")
MARKS = ("**{}**", "**{}**", "**{}**", "__{}__", "# {}", "{}", "{}")
OPENING = (
    "Welcome", "Call to Order", "Election of Chair", "Apologies for Absence", "Declarations of Interest",
    "Public Forum", "Minutes", "Matters Arising",
)  # fmt: skip
SUBJECTS = (
    "Library", "Pier", "Roads", "Trees", "Finance", "Planning", "Allotments", "Village Pond", "Hall Roof", "Grants",
    "Street Lighting", "Sale of Land at Mill Lane", "Harbour Dredging", "Budget Monitoring", "Fees and Charges",
    "Report of the Clerk", "Play area", "Bus shelter repairs", "Notice of Motion - Buses", "Officers", "Payments",
    "To consider the hire of the hall", "20mph Zones", "Mill", "Flooding", "Correspondence", "Grit bins",
)  # fmt: skip
CLOSING = ("Exclusion of the Press and Public", "Any Other Business", "Date of Next Meeting")
SITES = ("10 Mill Road", "The Quay", "Land at Weir Farm", "3 Gull Lane", "31/0012/FUL - The Old Yard", "Boat Hire")
SUBHEADINGS = ("Discussion", "Capital", "Revenue", "Next steps", "Financial Position", "Background", "Footpaths")
HEADS = (
    ["Minutes of the meeting of Hazelmoor Parish Council held on 4 May 2031"],
    ["**HAZELMOOR DISTRICT COUNCIL**", "**Parks Committee**", "Minutes of the meeting held on 3 March 2031 at 7.00 pm"],
    ["# Minutes of the Cabinet held on 4 May 2031"],
    ["**Harbour Board Minutes**", "4 May 2031"],
    [],
)
ATTENDANCE = (
    ["**Present**", "Councillors Ann Ash and Ben Elm"],
    ["Present: Cllrs Ash (Chair), Elm and Fir"],
    ["PRESENT:", "Ann Ash", "Ben Elm", "Cy Fir", "**Officers:**", "Ida Yew, Clerk"],
    ["**Present:**", "Councillor Ash (Chair)", "Councillor Elm", "**In Attendance:**", "Ida Yew (Clerk)"],
    [],
)
NARRATIVE = (
    "The Clerk explained the report and answered questions about the cost.", "There were none.", "None.", "Noted.",
    "Councillor Ash said that the work had been done.", "A resident asked when the lane would be swept.",
    "It was agreed to ask for a price.", "Members were told that a reply was still awaited from the owner.",
)  # fmt: skip
CUES = ("RESOLVED:", "**RESOLVED**", "**Decision**", "**Decisions:**", "Resolved -", "**Recommended**", "RESOLUTIONS:")
WORDINGS = ("That the report be noted.", "That the fee be waived.", "That the pier be let", "That the bill be paid.")
MOVERS = "Moved by Councillor Ash, seconded by Councillor Elm"
INSIDE = (
    ["**Reasons:**", "To balance the budget."],
    ["**Action:** Clerk to write to the owner."],
    ["**ACTION: Clerk to get a price**"],
    ["**Councillor Elm left the meeting.**"],
    ["**That the Council opposes the closure of the ford**", "CARRIED"],
    ["For: 4", "Against: 1"],
    ["- New gate", "- Two benches"],
    ["[table]"],
    ["These letters had come:", "1. County Council", "2. Water Company", "3. Mill Trust"],
    ["a) The wall was painted.", "b) The lamp was out."],
)
SERIALS = ("HB{}/31 ", "P&R{}/31 ", "31/{:03} ", "C.{} ", "2031-{} ")
CAPTIONS = ("Resolution", "Resolutions", "RESOLVED", "RESOLVED:", "Decision", "Council Resolution", "Motion")
CLAUSES = (
    "Approve the new lease", "Notes the cost of the work.", "Ask for a further report", "Agrees to the sale.",
    "The Committee recommends that the Council adopt the plan",
)  # fmt: skip
GROUPS = ("Reports", "Staff Reports", "New Business", "Deputations", "Petitions", "Communications", "Public Works")
DETAILS = ("", "", " Review", " Contract Award, Report {}-31", " - Annual Update and Next Steps (File {})")
EXCLUSIONS = (
    "Exclusion of the Press and Public", "Exclusion of Press and Public", "Exclusion of the Public",
    "Resolution to Exclude the Public", "Motion to Exclude the Press and Public", "Local Government Act 1972",
)  # fmt: skip
EXCLUDED = (
    "That the press and public be excluded, as exempt information may be disclosed.",
    "That the rest of the meeting be held in private.",
    "RESOLVED that the meeting continue in private.", "The press and public left the meeting.",
    "It was moved, seconded and agreed that the next item be taken in private.",
)  # fmt: skip


def generate(seed: int) -> str:
    """One set of minutes."""
    return _Minutes(Random(seed)).text()


class _Minutes:
    """A random house style and list of titles. The order of the draws decides what a seed gives."""

    def __init__(self, rng: Random) -> None:
        self.rng = rng
        self.pattern = rng.choice(NUMBERS)
        self.mark = rng.choice(MARKS)
        self.case = rng.choice([str, str, str.upper])
        self.ending = rng.choice(["", "", "", ":"])
        self.is_run_in = rng.random() < 0.2 and self.mark in ("{}", "**{}**")
        if self.is_run_in:
            self.ending = rng.choice([":", ".", " -"])
        self.size = rng.choice([1, 1, 1, 2, 2, 3, 4, 6] if self.pattern else [3, 4, 6])
        self.titles = rng.sample(SUBJECTS, self.size)
        if self.size > 1:
            self.titles = [*_some(rng, OPENING, 0.3), *self.titles, *_some(rng, CLOSING, 0.25)]
        self.first_lines = [*rng.choice(HEADS), *rng.choice(ATTENDANCE)]
        self.cue = rng.choice(CUES)
        self.labels = rng.choice(["1. 2. 3.", "(1) (2) (3)", "a) b) c)", "(i) (ii) (iii)"]).split()
        is_formal = self.mark != "{}" and not self.is_run_in and self.size > 1
        self.paragraph_number = rng.choice(["{}. ", "{}) ", "({}) "]) if is_formal and rng.random() < 0.2 else None
        self.repeated_label = rng.choice([*OPENING, *SUBHEADINGS]) if is_formal and rng.random() < 0.1 else None

    def text(self) -> str:
        rng = self.rng
        lines = list(self.first_lines)
        unnumbered = []
        if self.pattern and self.size > 2 and not self.is_run_in and rng.random() < 0.15:
            unnumbered = [title for title in self.titles if title in OPENING]
        for title in unnumbered:
            lines += [f"> {self.mark.format(self.case(title))}", rng.choice(NARRATIVE)]
        titles = self.titles[len(unnumbered) :]
        for number, title in enumerate(titles, rng.choice([1, 1, 1, 1, 47])):
            lines += self._item(number, title, len(titles))
        return "\n".join([*lines, *rng.choice([[], [], ["The meeting closed at 8.15 pm.", "CHAIR"]])])

    def _item(self, number: int, title: str, item_count: int) -> Iterator[str]:
        rng = self.rng
        is_subject = title in SUBJECTS
        forgets_emphasis = self.pattern and item_count > 3 and rng.random() < 0.06
        mark = "{}" if forgets_emphasis else self.mark
        heading = "> " + mark.format(self.pattern.format(number) + self.case(title) + self.ending)
        if self.is_run_in:
            yield f"{heading} {rng.choice(NARRATIVE)}"
            if rng.random() < 0.4:
                yield from _body(rng, self.cue, self.labels, is_subject)
            return
        yield heading
        yield from self._content(number, is_subject, item_count)
        if self.repeated_label and is_subject:
            yield from (self.repeated_label, "None.")
        if self.pattern and is_subject and rng.random() < 0.1:
            for subheading in rng.sample(SUBHEADINGS, 2):
                yield from (f"**{subheading}**", rng.choice(NARRATIVE))

    def _content(self, number: int, is_subject: bool, item_count: int) -> Iterator[str]:
        """Sub-items, numbered paragraphs or plain text."""
        rng = self.rng
        if self.pattern in ("{}. ", "{} ") and item_count > 2 and is_subject and rng.random() < 0.12:
            mark = rng.choice([self.mark, "{}"])
            for part, site in enumerate(rng.sample(SITES, rng.randint(2, 3)), 1):
                yield "> " + mark.format(f"{number}.{part} {self.case(site)}")
                yield from _decision(rng, self.cue, self.labels)
        elif self.paragraph_number and is_subject:
            texts = [*rng.choices(NARRATIVE, k=rng.choice([1, 2, 4, 9, 16])), "RESOLVED that the report be noted."]
            yield from (self.paragraph_number.format(part) + text for part, text in enumerate(texts, 1))
        elif self.pattern == "{}. " and rng.random() < 0.1:
            yield from (f"{number}.{part} {text}" for part, text in enumerate(rng.sample(NARRATIVE, 2), 1))
        else:
            yield from _body(rng, self.cue, self.labels, is_subject)


def generate_formal(seed: int) -> str:
    """Minutes that record little but motions, with serial numbers or with unnumbered items among the others."""
    rng = Random(seed)
    pattern, mark = rng.choice(["{}. ", "{}. ", "{} ", "", ""]), rng.choice(MARKS[:-2])
    case, is_grouped = rng.choice([str, str.upper]), not pattern and rng.random() < 0.8
    inner = rng.choice(["{}", "{}", "__{}__", "**{}**"])
    motions = _motions(rng, is_moved=is_grouped or rng.random() < 0.5)
    subjects = rng.sample(GROUPS, rng.randint(1, 3)) if is_grouped else rng.sample(SUBJECTS, rng.randint(3, 8))
    first_exempt = rng.choice([None, *subjects[-2:]]) if pattern else None
    lines = [*rng.choice(HEADS), *rng.choice(ATTENDANCE)]
    for number, title in enumerate([*_some(rng, OPENING, 0.5), *subjects, *_some(rng, CLOSING[1:], 0.5)], 1):
        if title == first_exempt:
            lines += ["> " + mark.format(case(rng.choice(EXCLUSIONS))), rng.choice(EXCLUDED)]
        heading = mark.format(pattern.format(number) + case(title))
        if title in GROUPS:
            lines.append(heading)
            for subject in rng.sample(SUBJECTS, rng.randint(1, 5)):
                lines += ["> " + inner.format(subject + rng.choice(DETAILS).format(len(lines))), *next(motions)]
        else:
            lines += [f"> {heading}", *(next(motions) if title in (*subjects, "Minutes") else [rng.choice(NARRATIVE)])]
        if pattern and title == "Declarations of Interest" and rng.random() < 0.4:
            reference = f"{rng.choice(['Agenda item', 'Item', 'Minute'])} {number + rng.randint(2, 5)}"
            lines += [inner.format(f"{reference} - {rng.choice(subjects)}"), "Councillor Ash declared an interest."]
    return "\n".join(lines)


def _motions(rng: Random, *, is_moved: bool) -> Iterator[list[str]]:
    """Any number of motions in one style. With `is_moved` they have movers and an outcome."""
    serial, caption = rng.choice(SERIALS) if rng.random() < 0.4 else "", rng.choice(CAPTIONS)
    caption_mark, mark = rng.choice(["**{}**", "# {}", "{}"]), rng.choice(["{}", "{}", "**{}**"])
    outcome = rng.choice(["CARRIED", "**CARRIED**", "Carried"])
    above, below = rng.choice([([MOVERS], []), (["Moved by Councillor Elm"], []), ([], ["Ash/Elm"])])
    for number in itertools.count(rng.choice([1, 18, 140])):
        clauses = rng.sample(rng.choice([WORDINGS, CLAUSES]), rng.randint(2, 4))
        texts = (
            [f"{at}. {text}" for at, text in enumerate(clauses, 1)] if rng.random() < 0.4 else [rng.choice(WORDINGS)]
        )
        lines = list(map(mark.format, texts))
        lines = [*above, *lines, *below, outcome] if is_moved else lines
        if serial and len(texts) == 1 and not above and rng.random() < 0.2:  # the number is beside the wording
            lines[:1] = [caption_mark.format(caption), mark.format(serial.format(number) + texts[0])]
        elif serial or not is_moved:
            lines.insert(0, caption_mark.format(serial.format(number) + caption))
        yield [*rng.sample(NARRATIVE, rng.choice([0, 0, 1, 2])), *lines]


def _some(rng: Random, titles: tuple[str, ...], share: float) -> list[str]:
    return [title for title in titles if rng.random() < share]


def _body(rng: Random, cue: str, labels: list[str], is_long: bool) -> Iterator[str]:
    is_decided = is_long and rng.random() < 0.6
    yield from rng.sample(NARRATIVE, rng.randint(0 if is_decided else 1, 2 if is_long else 1))
    yield from _decision(rng, cue, labels) if is_decided else ()
    yield from rng.choice(INSIDE) if is_long and rng.random() < 0.35 else ()


def _decision(rng: Random, cue: str, labels: list[str]) -> list[str]:
    wordings, mark = rng.sample(WORDINGS, rng.randint(2, 3)), rng.choice(["{}", "{}", "**{}**"])
    return rng.choice(
        [
            [cue, mark.format(wordings[0])],
            [cue, *(mark.format(f"{label} {text}") for label, text in zip(labels, wordings, strict=False))],
            [MOVERS, mark.format(wordings[0]), "CARRIED"],
            [mark.format(f"RESOLVED t{wordings[0][1:]}")],
        ]
    )
