"""Collect the details of one application, or of several linked ones, from the lines that describe it."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from agendaparse.document import Block, Cell
from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.applicants import read_applicant
from agendaparse.grammar.applications.outcomes import (
    ApplicationOutcome,
    StatedOutcome,
    are_opposite,
    decision_sentences,
    passes_motion,
    read_decision,
)
from agendaparse.grammar.applications.references import ApplicationNumber, find_references, linked_references
from agendaparse.grammar.applications.subjects import (
    Subject,
    address_score,
    clean,
    split_description,
    split_subject,
    starts_proposal,
    starts_site,
)
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.sentences import first_sentence
from agendaparse.grammar.text import contains_any

_BEFORE_REFERENCE = regex.compile(
    r"\W*(?:(?:agenda )?item(?: no\.?)? \w{1,4}\W*|\w{1,3}[.)] |\d[\d.]* \W*)?(?:to (?:consider|discuss|note) )?"
    r"(?:application for (?:\w+ ){1,2}(?:permission|consent) )?",
    regex.I,
)
_NARRATIVE = regex.compile(
    r"""\b(?: was|were|had|has|have|is|are|be|would|will|declared|considered|presented|spoke|noted|reported
          | (?:committee|members)\ (?:\w+ly\ )?(?:approved|granted|refused|deferred|agreed|resolved|voted) )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_NOT_A_DESCRIPTION = regex.compile(
    rf"^(?:the|this|an?|{ANY_TITLE}|members|note|see)\b|\b(?:report|officer|pages?|item)\b", regex.I
)
_MENTION = regex.compile(
    r"""\b(?: of|under|to|on|following|permission|approved|previous
            | pursuant\ to\ [\w ]{1,40}\(                  # pursuant to outline permission (ref. 29/0412/OUT)
    )\s*$""",
    regex.IX,
)
# Below a full line, only its words distinguish a verdict from the rest of the address, so layout joins them.
_BEFORE_VERDICT = regex.compile(r" (?=NO (?:OBJECTION|COMMENT|DECISION))")
_APPLIED_FOR = regex.compile(
    r"""\b(?:application|proposal)(?:\ before\ \w+|,\ which|\ (?:by|from)(?:\ (?!for\b)[\w&'’.]+){1,6})?
        \ (?:(?:was|is)\ for|for|(?:sought|seeks)(?:\ \w+){0,3}\ for|(?=to\ (?:renew|vary|review|transfer)\b)):?
        \ ?(?P<proposal>\S.{5,}?)(?:\.(?:\ |$)|$)""",
    regex.IGNORECASE | regex.VERBOSE,
)
_REMARK = regex.compile(
    r"""(?:^|\s*[-–—:.,]\s+|\s+(?=(?-i:\p{Lu})))(?=
          (?:no\ (?:objections?|comments?)|objections?\b|object(?:ed)?\b|support(?:ed)?\b)
        | (?:(?:planning\ )?permission\ (?:has\ been\ |was\ )?|application\ )?
          (?:approved|granted|refused|permitted|deferred|withdrawn)\b(?!\ (?:plans|under|scheme|development))
        | (?:it\ was|this\ application|the\ (?:application|council|committee|(?:parish|town)\ council))
          \ (?:\w+ly\ )?(?:\w+ed|objects|supports|recommends|ha[sd]\ no)\b
        | (?:it|this\ application|the\ application)\ was\b | resolved\b | recommend
    ) | \s+(?=be\ (?:approved|granted|refused|deferred)\b)""",
    regex.IGNORECASE | regex.VERBOSE,
)
_ASIDE_START = regex.compile(r"\(|\b(?:which|where|that)\b")
_LISTED_BUILDING = regex.compile(r"\blisted building\b", regex.IGNORECASE)
_NEXT_VERDICT = regex.compile(r"(?<=ed),? and (?=\S+ )")  # "permission be granted and consent be refused"
_LETTERED = regex.compile(r"(?P<letter>\[[A-Z]\]) (?P<number>\S+)")
HEADING_LINES = 4  # at the start of an application, in which a site or proposal needs no label
MAX_ADDRESS_WORDS = 25
WORDS_PER_FEATURE = 5  # by which an address may be longer for each point of its `address_score`
OPENING_REMARKS = 3  # lines of narrative in which the proposal may be described
MAX_HEADING_WORDS = 60


class ApplicationText(NamedTuple):
    """An application as printed, with the blocks and cells that it was read from."""

    reference: str | None
    site: str | None
    proposal: str | None
    outcome: ApplicationOutcome | None
    outcome_raw: str | None
    sources: list[Block | Cell]
    conflicts: bool = False  # whether it has no outcome because the paper both grants and refuses it
    applicant: str | None = None


def heading_references(line: FieldLine, *, is_title: bool = False) -> list[ApplicationNumber]:
    """The references that a line introduces, as opposed to those that a sentence or a proposal mentions."""
    found = find_references(line.text) if line.field not in ("decision", "recommendation") else []
    if not found:
        return []
    if line.field == "reference" or _BEFORE_REFERENCE.fullmatch(line.text, 0, found[0].start):
        labelled = line.field == "reference"
        return [one._replace(certain=one.certain or labelled) for one in linked_references(line.text, found)]
    bracketed = [index for index, one in enumerate(found) if line.text[: one.start].rstrip().endswith("(")]
    is_heading = is_title or (len(line.text.split()) <= MAX_HEADING_WORDS and not _NARRATIVE.search(line.text))
    if not is_heading or (line.field == "proposal" and not bracketed):
        return []
    if starts_proposal(line.text) and not (bracketed or is_title):
        found = _closing_reference(line.text, found)
    if not found or _MENTION.search(line.text, 0, found[0].start):
        return []  # "Variation of condition 2 of 29/0412/FUL to allow ..."
    chosen = found[bracketed[-1] :] if bracketed and starts_proposal(line.text) else found
    return [one for one in linked_references(line.text, chosen) if one.certain or is_title]


def _closing_reference(works: str, found: Sequence[ApplicationNumber]) -> list[ApplicationNumber]:
    """The number that ends a description, if it cites others only in brackets: "Porch (as 29/0100/F) 31/0412/F"."""
    *cited, last = found
    before_last = works[: last.start]
    in_brackets = all(before_last.rfind("(", 0, one.start) > before_last.rfind(")", 0, one.start) for one in cited)
    is_closed = before_last.count("(") <= before_last.count(")")
    follows_site = not cited or (is_closed and split_subject(before_last).site is not None)
    return [last] if in_brackets and follows_site and last.end >= len(works.rstrip(" .)")) else []


@dataclass
class Draft:
    """The lines of one application, or of linked applications that share a site and a debate."""

    references: list[ApplicationNumber] = field(default_factory=list)
    lines: list[FieldLine] = field(default_factory=list)
    labelled: dict[str, str] = field(default_factory=dict)
    site: str | None = None
    proposal: str | None = None
    applicant: str | None = None
    remarks: list[FieldLine] = field(default_factory=list)  # the lines, or parts of them, that give no detail
    remarks_above: int = 0  # how many of them come before the first reference, as the heading of a list does
    file_numbers: set[str] = field(default_factory=set)  # its numbers in another series

    def add(self, line: FieldLine, references: list[ApplicationNumber], *, is_title: bool = False) -> None:
        """Add a line and take the details that it gives."""
        if references and not self.references:
            self.remarks_above = len(self.remarks)
        known = {one.text for one in self.references}
        for reference in references:
            if _is_file_number(reference, references[0], line.text):
                self.file_numbers.add(reference.text)
            elif reference.text not in known:
                self.references.append(reference)
        self.lines.append(line)
        self._read(line, references, is_title=is_title)

    def _read(self, line: FieldLine, references: list[ApplicationNumber], *, is_title: bool) -> None:
        text = without_references(line.text, references)
        if line.field == "site" and is_prose(text):
            self.remarks.append(line)
        elif line.field in ("site", "proposal") and (value := clean(text)):
            self._read_labelled(line, line.field, value)
        elif line.field in (None, "reference") and (references or is_title or self._may_be_detail(line)):
            follows_reference = bool(references) or (bool(self.references) and len(self.lines) == 2)
            if not self._read_subject(line, text, named=follows_reference) and not references and not is_title:
                self.remarks.append(line)
        elif line.field in ("applicant", "applicant_or_agent"):
            self.applicant = self.applicant or applicant_in(line)
        elif line.field not in ("agent", "case_officer", "other"):
            self.remarks.append(line)

    def _read_labelled(self, line: FieldLine, name: str, value: str) -> None:
        detail, *verdicts = _BEFORE_VERDICT.split(value, maxsplit=1)
        self.labelled.setdefault(name, detail)
        self.remarks += [line._replace(text=verdict, field=None) for verdict in verdicts]

    def _may_be_detail(self, line: FieldLine) -> bool:
        if line.decision is not None or len(self.lines) > HEADING_LINES or (self.site and self.proposal):
            return False
        if any(_NARRATIVE.search(remark.text) for remark in self.remarks):
            return False
        opening = first_sentence(line.text)
        if _APPLIED_FOR.match(opening, len("The ")):  # "The proposal sought permission for ..." is read as a remark
            return False
        return not _NARRATIVE.search(opening) or (starts_proposal(line.text) and not passes_motion(opening))

    def _read_subject(self, line: FieldLine, text: str, *, named: bool) -> bool:
        """Take a site, a proposal and any decision after them from a heading; return whether it had any of these."""
        heading, remark = _split_remark(text)
        subject = split_subject(heading, named=named)
        if subject.site and len(subject.site.split()) > MAX_ADDRESS_WORDS + WORDS_PER_FEATURE * address_score(
            subject.site
        ):
            subject = Subject(None, subject.proposal)
        elif subject == Subject() and self.site and self.references and not self.remarks and is_description(heading):
            subject = Subject(None, clean(heading))
        if subject.site and not (self.site and address_score(self.site)):  # an address replaces a parish's name
            self.site = subject.site if address_score(subject.site) else self.site or subject.site
        if subject.proposal and (self.proposal is None or self.proposal.lower().endswith("application")):
            self.proposal = subject.proposal  # it replaces a type, such as "Full application"
        if remark:
            self.remarks.append(line._replace(text=remark))
        return bool(remark) or subject != Subject()

    @property
    def subject(self) -> Subject:
        """The site and proposal: labelled ones first, then those of the heading, then a proposal in the narrative."""
        site, proposal = self.labelled.get("site") or self.site, self.labelled.get("proposal") or self.proposal
        match = (
            None
            if site and proposal
            else next(filter(None, map(self._applied_for, self.remarks[:OPENING_REMARKS])), None)
        )
        narrated = split_subject(match) if match and site is None else Subject()
        if match and proposal is None:
            return Subject(site or narrated.site, narrated.proposal if narrated.site else match)
        site = site or (narrated.site if narrated.site and address_score(narrated.site) else None)
        if "proposal" in self.labelled and (site is None or site.startswith("(")):  # "(Amended Plans)" is only a note
            site = split_description(self.labelled["proposal"]).site or site
        return Subject(site, proposal)

    @staticmethod
    def _applied_for(line: FieldLine) -> str | None:
        match = _APPLIED_FOR.search(line.text) if line.decision is None else None
        return match["proposal"] if match else None

    def applications(self, stated: StatedOutcome | None, decisions: str) -> list[ApplicationText]:
        """One application for each reference. A clause of the decisions that names one of several decides that one."""
        site, proposal = self.subject
        sources = [line.source for line in self.lines]
        references: Sequence[ApplicationNumber | None] = self.references or [None]
        found = []
        for reference in references:
            own = self._own_outcome(reference, stated, decisions) if reference and len(self.references) > 1 else stated
            outcome, raw, conflicts = own or (None, None, False)
            number = reference.text if reference else None
            found.append(ApplicationText(number, site, proposal, outcome, raw, sources, conflicts, self.applicant))
        return found

    def _own_outcome(
        self, reference: ApplicationNumber, shared: StatedOutcome | None, decisions: str
    ) -> StatedOutcome | None:
        """The outcome of one of several applications. A clause that names only another one does not decide it."""
        clauses = [clause for sentence in decision_sentences(decisions) for clause in _NEXT_VERDICT.split(sentence)]
        names = self._names(reference)
        if named := _outcomes(clause for clause in clauses if contains_any(clause, names)):
            return named[0]
        others = [name for other in self.references if other != reference for name in self._names(other)]
        of_its_type = _outcomes(
            clause
            for clause in clauses
            if not contains_any(clause, others)
            and bool(_LISTED_BUILDING.search(clause)) == reference.is_listed_building
        )
        if are_opposite(*(stated.outcome for stated in of_its_type)):
            return StatedOutcome(None, of_its_type[0].raw, conflicts=True)
        if of_its_type:
            return of_its_type[0]
        if shared and contains_any(shared.raw, others) and not contains_any(shared.raw, names):
            return None
        return shared

    def _names(self, reference: ApplicationNumber) -> list[str]:
        """What a decision may call an application: its number, or the letter in "[A] 31/0412/FUL"."""
        letters = (match for line in self.lines for match in _LETTERED.finditer(line.text))
        return [reference.text, *(match["letter"] for match in letters if match["number"] == reference.text)]


def _is_file_number(reference: ApplicationNumber, first: ApplicationNumber, text: str) -> bool:
    """Whether a number is the same application's in another series: "31/00412/FUL EB.0645/1/D"."""
    if reference.is_planning:
        return False
    return text[first.end : reference.start] in (" ", " / ") and reference.leading_digits != first.leading_digits


def _outcomes(clauses: Iterable[str]) -> list[StatedOutcome]:
    return list(filter(None, map(read_decision, clauses)))


def without_references(text: str, references: Sequence[ApplicationNumber]) -> str:
    """A heading with a dash in place of its references."""
    if not references:
        return text
    return regex.sub(r"\(\s+-\s+\)", " - ", f"{text[: references[0].start]} - {text[references[-1].end :]}")


def applicant_in(line: FieldLine) -> str | None:
    """The applicant's name in the value of a label."""
    return read_applicant(line.text, may_be_agent=line.field == "applicant_or_agent")


def is_prose(text: str) -> bool:
    """Whether a text is a sentence about a site or a proposal, and not the address or the description itself."""
    verbs = _NARRATIVE.finditer(_ASIDE_START.split(first_sentence(text), maxsplit=1)[0])
    is_detail = (starts_site(text) or starts_proposal(text)) and not text.startswith("The propos")
    return not is_detail and any(verb.group().islower() for verb in verbs)


def is_description(text: str) -> bool:
    """Whether the line after a site can be a proposal, although it has none of the usual words."""
    return len(text.split()) > 2 and not _NOT_A_DESCRIPTION.search(text)


def _split_remark(text: str) -> tuple[str, str]:
    match = _REMARK.search(text)
    return (text[: match.start()], text[match.end() :]) if match else (text, "")
