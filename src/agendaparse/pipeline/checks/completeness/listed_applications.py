"""Check that each entry of a list of planning applications in minutes gave a record."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import (
    CONSULTEE,
    OTHER_BUSINESS,
    OTHER_CASE,
    REGULATORY_BODY,
    heads_applications,
)
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import describes_building_works
from agendaparse.grammar.applications.works import is_public_works, names_building_works
from agendaparse.grammar.tables.payments import has_money
from agendaparse.models import Application, Diagnostic, Evidence, MinuteParagraph, Minutes
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import Blocks, key_of, lines_of, without_ignored
from agendaparse.pipeline.checks.minute_finder import MinuteFinder

ENTRY_CHARS = 160  # from the start of an entry, in which its works are looked for
SHORT_LINE_CHARS = 80  # of a line whose entry may continue on the next
SUBHEADING_CHARS = 30
COMPARED_CHARS = 20  # of a site or a proposal
MIN_COMPARED_CHARS = 5  # a shorter value occurs by chance

_DIGIT = regex.compile(r"\d")
_SERIAL_NUMBER = regex.compile(r"/\d{3}")
_BEFORE_ENTRY = regex.compile(  # unlike the words before a number that is only cited: "Renewal of 31/0412/FUL"
    r"(?r)(?:^[^\p{Ll}(]*|^\(\w{1,3}\) |[.:•\t]\s*)"
)
_PART_BREAK = regex.compile(r" [-–—] ?|[:;•] |(?<=\p{Ll}{4})\. (?!of )")  # but not in "Const. of a barn"
_OTHER_CASE = regex.compile(rf"{OTHER_CASE.pattern} | \b(?:delegated|invitation|permitted\ development)", regex.IX)
_DEBATE = regex.compile(
    r"""  ^The\ (?![Aa]pplication) | \b(?:is|are|will|would|should|too)\b  # "Two storeys would be too high"
        | ^(?!.*\b(?i:applica|approved|granted|refused|withdrawn)) .* \b(?:was|were|has|have|had)\b""",
    regex.VERBOSE,
)
_INTRODUCES_REASONS = regex.compile(r"\b(?:reasons?|grounds|because|concerns?|points)\b[^.]{0,40}:\W*$", regex.I)


def check_listed_applications(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report each reference beside building works, and each description of such works, that is in no application.

    Each entry has its own warning, so that a correction which supplies one does not hide the others.
    """
    if not _may_be_consultee(minutes):
        return
    applications = [application for item in minutes.items for application in item.applications]
    lost = list(_lost_references(without_ignored(blocks), applications))
    numbered = " ".join(text for text, _ in lost)
    unnumbered = _lost_works(minutes, applications)
    lost += [(text, where) for text, where in unnumbered if text[:COMPARED_CHARS] not in numbered]
    finder = MinuteFinder(minutes.items, blocks)
    for text, where in lost:
        message = f"{quoted(text)} seems to be a planning application, which was not extracted."
        yield Diagnostic(
            code="application-unclaimed",
            message=message,
            item_index=finder.index_of(text),
            where=where[:1],
            counts={"cues": 1, "found": 0},
        )


def _may_be_consultee(minutes: Minutes) -> bool:
    """Whether the body may be a parish. A planning authority also lists applications that it does not decide."""
    if CONSULTEE.search(f"{minutes.council} {minutes.committee}"):
        return True
    return minutes.council is None and REGULATORY_BODY.search(minutes.committee or "") is None


def _lost_references(blocks: Blocks, applications: Sequence[Application]) -> Iterator[tuple[str, Evidence]]:
    """The entries that start with a reference that no application has, alone or with works beside or below it."""
    lines = [(line if block.table else block.full_text, block.where) for block in blocks for line in lines_of([block])]
    known = {key_of(application.reference) for application in applications}
    shapes = {_shape(application.reference) for application in applications if application.reference}
    for (line, where), (below, _) in pairwise([*lines, ("", ())]):
        references = find_references(line) if _SERIAL_NUMBER.search(line) else []
        if references and len(line) <= SHORT_LINE_CHARS and key_of(references[0].text) in known:
            continue  # any others on its line are its file numbers
        for reference in references:
            is_certain = reference.certain or _shape(reference.text) in shapes
            if not is_certain or reference.is_other_case or key_of(reference.text) in known:
                continue
            text = f"{line} {below}" if len(line) <= SHORT_LINE_CHARS else line
            entry = text[reference.start : reference.start + ENTRY_CHARS]
            is_entry = _is_alone(reference.text, line) or _has_private_works(entry)
            if not (is_entry and _BEFORE_ENTRY.match(line, 0, reference.start)):
                continue
            if _OTHER_CASE.search(text, max(reference.start - ENTRY_CHARS, 0), reference.start + len(entry)):
                continue
            printed = key_of(text)
            if not any(_is_described(application, printed) for application in applications):
                known.add(key_of(reference.text))
                yield entry, where


def _shape(reference: str) -> str:
    """What an authority's references have in common: "E/00000" for "E/31412"."""
    return _DIGIT.sub("0", reference)


def _is_alone(reference: str, line: str) -> bool:
    """Whether a line has only a reference and perhaps a file number. It heads an entry, whatever the works are."""
    return line.startswith(reference) and line.count(" ") <= 1 and line.isupper()


def _has_private_works(entry: str) -> bool:
    """Whether an entry names building works, and is no invoice or highway order."""
    is_public = any(map(is_public_works, _PART_BREAK.split(entry)))
    return names_building_works(entry) and not (is_public or has_money(entry))


def _is_described(application: Application, printed: str) -> bool:
    """Whether an application's site and proposal are both in a text, whose reference is then its second number."""
    return _is_in(application.site, printed) and _is_in(application.proposal, printed)


def _lost_works(minutes: Minutes, applications: Sequence[Application]) -> Iterator[tuple[str, Evidence]]:
    """The paragraphs of a minute on applications that describe works, and have no application's site or proposal."""
    for item in minutes.items:
        if not heads_applications(item.title or "") or OTHER_BUSINESS.match(item.title or ""):
            continue
        for paragraph in _listed_paragraphs(item.paragraphs):
            opening = paragraph.text[:ENTRY_CHARS]
            parts = _PART_BREAK.split(opening) if _has_private_works(opening) else []
            if not any(map(_is_description, parts)) or _OTHER_CASE.search(opening):
                continue
            if not any(_is_printed(application, paragraph.text) for application in applications):
                yield paragraph.text, paragraph.where


def _listed_paragraphs(paragraphs: Sequence[MinuteParagraph]) -> Iterator[MinuteParagraph]:
    """Leave out the reasons for a comment, and what is under a subheading such as "Appeals", up to the next entry."""
    is_listed = True
    for paragraph in paragraphs:
        text = paragraph.text
        is_listed = is_listed or heads_applications(text) or _SERIAL_NUMBER.search(text) is not None
        if is_listed:
            yield paragraph
        if _INTRODUCES_REASONS.search(text) or (len(text) <= SUBHEADING_CHARS and OTHER_CASE.search(text)):
            is_listed = False


def _is_description(text: str) -> bool:
    """Whether a phrase describes works, and is no sentence of a debate about them."""
    return describes_building_works(text) and not _DEBATE.search(text)


def _is_printed(application: Application, text: str) -> bool:
    """Whether a text has any detail of an application, or is a part of its proposal."""
    printed = key_of(text)
    if printed.removeprefix("proposal") in key_of(application.proposal):
        return True
    return any(_is_in(value, printed) for value in (application.reference, application.site, application.proposal))


def _is_in(value: str | None, printed: str) -> bool:
    """Whether the start of a value is in a text, which is given as a key."""
    key = key_of(value)[:COMPARED_CHARS]
    return len(key) >= MIN_COMPARED_CHARS and key in printed
