"""Select the motions and decisions of a minute that a declaration of interest concerns.

One minute may hold several motions, applications or grants. A vote on the wrong one accuses a named person, so
nothing is selected unless the minute has one subject, or the declaration shows which is meant.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from agendaparse.archive.query.parts import MinutePart, MinuteParts
from agendaparse.archive.query.rows import Row
from agendaparse.grammar import lazy_regex as regex
from agendaparse.matching.titles import (
    ROUTINE_WORDS,
    Terms,
    has_reference,
    is_procedural,
    references_in,
    term_list,
    terms_of,
    words_only,
)
from agendaparse.models.typed_queries import number_key, same_number

MAX_LEAD_CHARS = 200  # before a question in its paragraph, that may name its subject

_COLLECTIVE_TITLE = regex.compile(
    r"""(?ix) \b(?: motions | applications | consultations | grants | donations | requests | payments | appointments
                  | matters | items | issues | reports | updates | recommendations | petitions | committees? )\b"""
)
_NUMBERED_PART = regex.compile(r"(?i)\b(?:motion|debate) (?:no\.? ?)?\(?(\d\d?|(?-i:[A-H]))\b")
_SUBJECT = regex.compile(r"(?i)that the ((?:\S++ ){1,6}?)be ")
_LATER_BUSINESS = regex.compile(r"(?i)\b(?:next|following)\b")
_FUNCTION_WORDS = terms_of(
    "agree agreed approve approved are been committee council declared disclosable had has have he her his interest "
    "it left non not pecuniary personal prejudicial resolve resolved room she that their they this vote was were which "
    "will would"
)


@dataclass(eq=False)
class Question:
    """A main motion with its amendments and its decision, or a decision that has no motion.

    Attributes:
        motions: Its rows of `motions`.
        decisions: Its rows of `decisions`.
        part: The part of the minute that it is in.
        section: The text from the subheading or application that it is the first question under.
        lead: The words before it in its paragraph, after any other question.
    """

    motions: list[Row] = field(default_factory=list)
    decisions: list[Row] = field(default_factory=list)
    part: MinutePart = field(default_factory=lambda: MinutePart(0))
    section: str = ""
    lead: str = ""

    @property
    def heading(self) -> str:
        """The subheading that it is the first question under."""
        return self.part.subject.heading if self.section and not self.part.subject.application else ""

    @property
    def text(self) -> str:
        """Its first printed wording."""
        return next((row["text"] for row in (*self.motions, *self.decisions) if row["text"]), "")


def declared_questions(
    declaration: Row, minute: Row, motions: Sequence[Row], decisions: Sequence[Row], parts: MinuteParts
) -> list[Question]:
    """Return the questions of a minute that a declaration certainly concerns."""
    interest = declaration["interest"] or ""
    on_amendment = "amendment" in terms_of(interest) - terms_of(minute["title"])
    questions = _questions(motions, decisions, split_amendments=on_amendment)
    _place(questions, parts)
    has_several = _has_several_subjects(minute, questions, parts)
    if has_several and (found := _by_application(questions, interest, parts)) is not None:
        return found
    if not on_amendment and (found := _by_cited_parts(questions, _cited_parts(declaration, minute, parts))) is not None:
        return found
    if (found := _by_numbered_heading(questions, interest)) is not None:
        return [] if on_amendment else found
    matching = [
        question
        for question in questions
        if _is_named(question, declaration, minute) or _is_declared_in(question, declaration)
    ]
    if len(matching) == 1:
        return matching
    if has_several or on_amendment or _may_mean_other_business(declaration, minute, questions):
        return []
    return questions


def _by_application(questions: Sequence[Question], interest: str, parts: MinuteParts) -> list[Question] | None:
    """The questions on the applications whose reference or site an interest names; None if it names none."""
    named = [application for application in parts.applications if _names_application(interest, application)]
    if not named:
        return None
    return [question for question in questions if question.section and question.part.subject.application in named]


def _by_cited_parts(questions: Sequence[Question], cited: Sequence[MinutePart]) -> list[Question] | None:
    """The questions in the cited parts, such as "3b"; None if none is cited, or one has several subjects of its own."""
    if not cited:
        return None
    within = [question for question in questions if not set(cited).isdisjoint(question.part.path)]
    return within if len({question.part for question in within}) <= len(cited) else None


def _by_numbered_heading(questions: Sequence[Question], interest: str) -> list[Question] | None:
    """The questions under "Motion 2" for an interest in "motion 2"; None unless both have such numbers."""
    part = _NUMBERED_PART.search(interest)
    if not part or not any(_NUMBERED_PART.search(question.heading) for question in questions):
        return None
    return [question for question in questions if part[1] in _NUMBERED_PART.findall(question.heading)]


def _questions(motions: Sequence[Row], decisions: Sequence[Row], *, split_amendments: bool) -> list[Question]:
    """Group motions with their decisions. A motion on the conduct of the meeting is no part of its business."""
    questions: list[Question] = []
    for motion in motions:
        own = [row for row in decisions if row["motion"] == motion["id"]]
        if motion["kind"] == "procedural" and not own:
            continue
        if not questions or split_amendments or questions[-1].decisions or motion["kind"] == "original":
            questions.append(Question())
        questions[-1].motions.append(motion)
        questions[-1].decisions += own
    return questions + [Question(decisions=[row]) for row in decisions if row["motion"] is None]


def _place(questions: Sequence[Question], parts: MinuteParts) -> None:
    """Give each question its part, and the text before it that can only be about it."""
    positions = {question: parts.position(*question.motions, *question.decisions) for question in questions}
    ends: dict[MinutePart, int] = {}
    for question, (part, before, _) in sorted(
        positions.items(), key=lambda pair: pair[1].part.start + len(pair[1].before)
    ):
        question.part = part
        question.lead = before[ends.get(part, 0) :].rpartition("\n")[2][-MAX_LEAD_CHARS:]
        subject = part.subject
        if (subject.heading or subject.application) and all(earlier.subject is not subject for earlier in ends):
            above = (earlier.text for earlier in parts.parts if subject.start <= earlier.start < part.start)
            question.section = "\n".join((*above, before + question.text))
        ends[part] = len(before) + len(question.text)


def _sub_items(declaration: Row, minute: Row) -> set[str]:
    """The numbers in a declaration that are of parts of a minute: "3b" or "3.2" for minute 3."""
    own = number_key(minute["number"] or "")
    keys = map(number_key, declaration["items"] or ())
    return {key for key in keys if key != own and own and key.startswith(own) and not key[len(own)].isdecimal()}


def _cited_parts(declaration: Row, minute: Row, parts: MinuteParts) -> list[MinutePart]:
    """The parts that a declaration cites by a letter or number that no other part has."""
    own = number_key(minute["number"] or "")
    numbered: dict[str, list[MinutePart]] = defaultdict(list)
    for part in (part for part in parts.parts if part.label):
        labels = "".join(number_key(level.label) for level in part.path)
        numbered[own + labels if labels.isalpha() else labels].append(part)
    return [numbered[key][0] for key in _sub_items(declaration, minute) if len(numbered[key]) == 1]


def _names_application(interest: str, application: Row) -> bool:
    reference = application["reference"]
    site = terms_of((application["site"] or "").partition(",")[0])
    return bool(reference and has_reference(interest, reference)) or (len(site) > 1 and site <= terms_of(interest))


def _is_named(question: Question, declaration: Row, minute: Row) -> bool:
    """Whether a declaration has a question's paragraph number, its subheading, or the phrases of its subject."""
    parts = [number for number in declaration["items"] or () if not number.isdecimal()]
    if any(same_number(row["paragraph"], part) for row in question.motions[:1] for part in parts):
        return True
    interest = declaration["interest"] or ""
    common = _FUNCTION_WORDS | ROUTINE_WORDS | terms_of(minute["title"]) | terms_of(declaration["council"])
    heading = words_only(terms_of(question.heading)) - common
    if heading and heading <= terms_of(interest):
        return True
    # A place or a body may come up under several subjects, so it needs every phrase that the minute has.
    phrases = _phrases(interest, common) & _phrases((minute["text"] or "").replace(interest, ""), common)
    wording = f"{question.heading} {question.lead.replace(interest, '')} {question.text}"
    return any(map(common.isdisjoint, phrases)) and phrases <= _phrases(wording, common)


def _phrases(text: str, common: Terms) -> set[tuple[str, str]]:
    return {
        pair
        for pair in pairwise(term_list(text))
        if _FUNCTION_WORDS.isdisjoint(pair) and not common.issuperset(pair) and "".join(pair).isalpha()
    }


def _is_declared_in(question: Question, declaration: Row) -> bool:
    """Whether a declaration is printed between a question and its subheading or application."""
    interest = declaration["interest"]
    name = declaration["name_raw"]
    if not interest or not name or _LATER_BUSINESS.search(interest):
        return False
    return any(name in line and interest in line for line in question.section.split("\n"))


def _is_collective(title: str) -> bool:
    return bool(_COLLECTIVE_TITLE.search(title)) or terms_of(title) <= ROUTINE_WORDS


def _may_mean_other_business(declaration: Row, minute: Row, questions: Sequence[Question]) -> bool:
    """Whether a declaration may be about a part of the item that was withdrawn, or whose decision was not read."""
    interest = declaration["interest"] or ""
    title = minute["title"] or ""
    if (part := _NUMBERED_PART.search(interest)) and part[1] not in _NUMBERED_PART.findall(title):
        return True
    texts = (f"{question.section} {question.lead} {question.text}" for question in questions)
    wording = " ".join(texts).replace(interest, "")
    if references := references_in([interest]):
        return not any(has_reference(f"{title} {wording}", reference) for reference in references)
    if _sub_items(declaration, minute):
        return True
    details = words_only(terms_of(interest)) - _FUNCTION_WORDS - ROUTINE_WORDS - terms_of(title)
    return _is_collective(title) and bool(details) and details.isdisjoint(terms_of(wording))


def _has_several_subjects(minute: Row, questions: Sequence[Question], parts: MinuteParts) -> bool:
    title = minute["title"] or ""
    if len(parts.applications) > 1 or is_procedural(title):  # such as "Matters Arising"
        return True
    has_subheadings = sum(bool(part.heading) for part in parts.parts) > 1
    if _is_collective(title):
        return len(questions) > 1 or has_subheadings
    if parts.applications:
        return False
    headed = [question for question in questions if question.heading]
    if len(headed) > 1 or (headed and has_subheadings and headed[0].motions):
        return True
    return _decides_several_things(minute, questions)


def _decides_several_things(minute: Row, questions: Sequence[Question]) -> bool:
    """Whether several questions were taken, unless the title is the subject of each: "that the budget be …".

    Shared words do not make two questions one subject: grants to two clubs differ only in the name.
    """
    taken = [
        question
        for question in questions
        if question.motions or (minute["text"] and question.decisions[0]["kind"] != "noted")
    ]
    if len(taken) < 2:
        return False
    title = terms_of(minute["title"])
    matches = (_SUBJECT.match(question.text) for question in taken)
    subjects = (terms_of(match[1] if match else None) for match in matches)
    return not all(subject and subject <= title for subject in subjects)
