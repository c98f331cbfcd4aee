"""Checks of the split into papers, and of how much of each paper the records hold."""

from collections.abc import Iterator, Sequence
from itertools import islice, pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.nouns import COMMITTEE_OR_CABINET
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.sentences import has_finite_verb
from agendaparse.matching.papers import appendix_heading
from agendaparse.models import AgendaPack, Diagnostic, Section
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import count_cues, lines_of
from agendaparse.utils.plurals import plural

MIN_WORDS = 40  # a shorter file, such as a placeholder, is not expected to hold records
MIN_PAGES = 3  # a file of so many is more than a letter or a notice, and is expected to hold records
OPENING_WORDS = 50  # about a letterhead and a title
FIRST_WORDS = 600  # about two pages, by which a meeting's paper has come to its business
CLOSING_BLOCKS = 8  # the close of a meeting, and the signature, dates and notes under it
TITLE_LINES = 4  # above a list of those present
MAX_TITLE_CHARS = 200
PAGE_HEADINGS = 3  # the first of a web page, which say what it is
MIN_PROCEEDINGS = 2  # a report may quote one decision

_PAPER_WITH_RECORDS = regex.compile(
    r"""\b(?: minutes | agenda(?!\ (?:item|distribution|deadline|despatch)) | decision\ notice | cofnodion
            | performance | risk\ register | (?:work|forward)\ (?:plan|programme)                # a table
    )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_MEETING_WORD = regex.compile(  # a study, a calendar or a notice has these too
    rf"""\b(?: meeting | {COMMITTEE_OR_CABINET} | cyfarfod | pwyllgor
             | minute | agenda | report | decisions | adroddiad | present | apologies | resolved
    )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_MEETING_PAGE = regex.compile(r"\b(?:agendas?|minutes|meetings?)\b", regex.IGNORECASE)
_MEMBERS_PRESENT = regex.compile(  # not "Also present:" or "Attendance at the fair was poor"
    rf"(?i)(?:members |{CLLRS} )?(?:present|attendees|sederunt) ?(?:[:\t–-]|$|{CLLRS})"
)
_NAMES_MEETING = regex.compile(rf"(?i)\b(?:meeting|minutes|council|{COMMITTEE_OR_CABINET})\b")
_BUSINESS = regex.compile(
    r"""(?ix) \b(?:
      apologies | present\ ?: | declarations?\ of\ interest | other\ business | ymddiheur     # the usual items
    | matters\ arising | in\ attendance | attendees
    | resolved\ ?(?:that\b|:) | (?-i:RESOLVED) | seconded | penderfyn                           # a decision
    | (?:was|were|council|committee|members)\ (?:agreed|approved|resolved)\b
    | recommendation\S{0,3}\ ?(?::|(?-i:That|To)\b) | argymhell                                 # a report
    | (?:is|are)\ (?:asked|recommended)\ to\b
    | recommended\ that\ (?:the\ )?(?:council|committee|cabinet|members)
    | purpose\ of\ (?:the\ |this\ )?report | report\ (?:of|to|by|author)\ ?(?::|the\ (?:director|head|chief|clerk))
    )"""
)
_PROCEEDINGS_WORDS = ("carried", "seconde", "present", "meeting")
_PROCEEDINGS = regex.compile(
    rf"""
      \bCARRIED\b | ^Carried\W*$
    | (?i:seconded(?<!\b(?:be|to)\b.{{8,88}})\ by)\s\p{{Lu}}                 # but not "to be seconded by"
    | ^(?i:(?:members\ |{CLLRS}\ )?present)\ ?(?::|$)                        # Members present:
    | \b(?i:meeting\ (?:was\ )?(?:closed|adjourned|ended|concluded)\ at)\b   # The meeting closed at
    """,
    regex.VERBOSE,
)


def check_papers(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report a file without records, minutes taken for another kind, and papers that may be part of the one before."""
    if not (pack.meeting or pack.agenda or pack.minutes or pack.reports or pack.rag_tables or pack.work_plans):
        if words := " ".join(section.text for section in pack.sections).split():
            yield _unrecognised(words, expects_records=_is_long_paper(pack) or _is_page_about_meetings(pack))
        elif not any(diagnostic.severity == "error" for diagnostic in pack.diagnostics):  # that would say why
            message = "The pages that were read have no words, apart from any headers and footers."
            yield Diagnostic(code="nothing-recognised", message=message, counts={"words": 0})
        return
    if not pack.minutes:
        for section in pack.sections:
            if not _is_confirmed(section):
                yield from _check_kind(section)
    for section in pack.sections:
        if section.kind == "minutes":
            yield from _check_second_meeting(section)
    records = [section for section in pack.sections if section.kind in ("minutes", "report")]
    if pack.agenda or _are_complete_minutes(pack):
        return
    doubtful = (paper for before, paper in pairwise(records) if not _is_plainly_separate(before, paper))
    if (second := next(doubtful, None)) and not _is_confirmed(second):
        message = (
            f"The file has no agenda but was split into {len(records)} papers. "
            f"The {second.kind} {quoted(second.title or '')} may be part of the paper before it."
        )
        yield Diagnostic(code="section-uncertain", message=message, where=second.where[:1])


def _is_plainly_separate(before: Section, paper: Section) -> bool:
    """Whether a report follows one for another item, or minutes that record the end of their meeting."""
    if paper.kind != "report":
        return False
    if before.kind == "report":
        return len({before.agenda_item, paper.agenda_item} - {None}) == 2
    return any(Mark.CLOSE in marks_in(line) for line in lines_of(before.blocks[-CLOSING_BLOCKS:]))


def _is_long_paper(pack: AgendaPack) -> bool:
    """Whether a file is too long for a letter or a notice. An appendix of any length is mostly just text and tables."""
    pages = max(section.last_page or 0 for section in pack.sections)
    return pages >= MIN_PAGES and appendix_heading(pack) is None


def _is_page_about_meetings(pack: AgendaPack) -> bool:
    """Whether a web page has the title or a heading of a meeting's. Its first words may be any menu."""
    if pack.source.media_type != "text/html":
        return False
    headings = (block.text for section in pack.sections for block in section.blocks if block.kind == "heading")
    return any(map(_MEETING_PAGE.search, [pack.source.title or "", *islice(headings, PAGE_HEADINGS)]))


def _unrecognised(words: Sequence[str], *, expects_records: bool) -> Diagnostic:
    """Report a file without records. If none are expected it is only `info`, unless it starts like a meeting's."""
    is_expected = expects_records or (len(words) >= MIN_WORDS and _promises_records(words))
    length = f"{len(words)} {plural('word', len(words))}"
    return Diagnostic(
        code="nothing-recognised",
        severity="warning" if is_expected else "info",
        message=f"No meeting, minutes, report, RAG table or work plan was found in {length} of text.",
        counts={"words": len(words)},
    )


def _promises_records(words: Sequence[str]) -> bool:
    """Whether a file calls itself a paper that has records, or mentions a meeting and has the wording of business."""
    opening = " ".join(words[:OPENING_WORDS])
    if _PAPER_WITH_RECORDS.search(opening):
        return True
    if heads_appendix(opening) or not _MEETING_WORD.search(opening):
        return False
    return _BUSINESS.search(" ".join(words[:FIRST_WORDS])) is not None


def _is_confirmed(section: Section) -> bool:
    """Whether a language model, too, read the section as a paper of its kind."""
    return section.model is not None and bool(section.model.parts)


def _check_kind(section: Section) -> Iterator[Diagnostic]:
    """Report a paper that records what a meeting did, although it was not parsed as minutes."""
    if section.kind in ("front_sheet", "report", "other"):
        cues = count_cues(_PROCEEDINGS, list(lines_of(section.blocks)), _PROCEEDINGS_WORDS)
        if cues >= MIN_PROCEEDINGS:
            message = f"This paper was parsed as {section.kind.replace('_', ' ')}, but {cues} lines read like minutes."
            yield Diagnostic(code="section-uncertain", message=message, where=section.where[:1], counts={"cues": cues})


def _heads_minutes(line: str) -> bool:
    """Whether a line is a title, and not a sentence such as "Minutes of the site visit were noted"."""
    main_clause = line.partition(" which ")[0].partition(" that ")[0]
    return line.lower().startswith("minutes of ") and not has_finite_verb(main_clause)


def _check_second_meeting(section: Section) -> Iterator[Diagnostic]:
    """Report a second list of those present under a title. Its decisions have the first meeting's date."""
    lines = [(line, block) for block in section.blocks for line in lines_of([block])]
    lists = [at for at, (line, _) in enumerate(lines) if starts_present_list(line)]
    for previous, at in pairwise(lists):
        above = lines[max(previous + 1, at - TITLE_LINES) : at]
        title = " ".join(line for line, _ in above if len(line) <= MAX_TITLE_CHARS)
        label, block = lines[at]
        is_first_list = at - previous <= TITLE_LINES and not _MEMBERS_PRESENT.match(lines[previous][0])
        if is_first_list or not _MEMBERS_PRESENT.match(label):  # the first may be under "Attendance details"
            continue
        heads_minutes = any(_heads_minutes(line) for line, _ in above)
        if heads_minutes or (_NAMES_MEETING.search(title) and find_dates(title)):
            message = (
                "Another meeting may start here: there is a second list of those present, under a title. "
                "What follows is returned as part of the minutes above."
            )
            yield Diagnostic(code="section-uncertain", message=message, where=block.where[:1])
            return


def _are_complete_minutes(pack: AgendaPack) -> bool:
    """Whether the papers are all minutes, each with its own date, attendance and items."""
    return (
        not pack.reports
        and all(minutes.date and minutes.attendance and minutes.items for minutes in pack.minutes)
        and len(pack.minutes) > 1
    )
