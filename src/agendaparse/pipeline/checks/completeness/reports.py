"""Checks of a report's title block, recommendations and contacts against its text."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from itertools import pairwise, permutations
from string import ascii_lowercase

from agendaparse.diagnostics import Severity
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.field_types import is_plausible_name
from agendaparse.grammar.meetings.nouns import BODY_NOUN, COMMITTEE, COMMITTEE_OR_CABINET
from agendaparse.grammar.names.person import name_shaped
from agendaparse.grammar.names.titles import RANK
from agendaparse.grammar.numbers.labels import is_next_label
from agendaparse.grammar.reports.label_words import REPORT_OF
from agendaparse.grammar.reports.paper_lists import attached_name, is_appendix_entry
from agendaparse.grammar.reports.title_lines import names_readers
from agendaparse.grammar.text import folded_words
from agendaparse.matching.titles import terms_of
from agendaparse.models import Diagnostic, Recommendation, Report, SectionBlock
from agendaparse.pipeline.checks.completeness.applications import check_applications
from agendaparse.pipeline.checks.completeness.findings import (
    cut_short,
    implausible,
    lost_fields,
    missing_fields,
    quoted,
)
from agendaparse.pipeline.checks.completeness.printed import Blocks, first_line_with, key_of, lines_of
from agendaparse.pipeline.checks.completeness.series import check_series, lost_clause
from agendaparse.pipeline.checks.completeness.values import check_bodies, check_names, is_cut_short

MAX_CHARS_BEFORE_REQUEST = 90  # in a lead-in, before words such as "is asked to"
MAX_TITLE_WORDS = 60
TITLE_LINE_CHARS = range(8, 80)
COMPARED_CHARS = 50  # at the start of a clause
NAME_STEM_CHARS = 3  # "Tim" in "timothy.ash@"
TITLE_BLOCK_LINES = 25  # from the start of a report
END_BLOCKS = 40  # of a report, among which its appendices are listed
MIN_STATEMENT_NUMBERS = 10  # cells
STATEMENT_NUMBER_SHARE = 0.3  # of the cells
MAX_WORDS_BESIDE_DATE = 4  # a longer line is a sentence, whose date need not be that of the meeting
FIELD_LINES = 4  # a label and its value, with the cells between them if their table was not recognised
MAX_FIELD_CELLS = 6  # in a row of a title block; a wider table holds data
MIN_DATA_COLUMNS = 4
MIN_DATA_ROWS = 10
MAX_LABEL_CHARS = 80  # at the start of a line

_NEXT_LABELS = {*pairwise(ascii_lowercase), *pairwise("i ii iii iv v vi vii viii ix x".split())}
_INTRODUCES = regex.compile(r"(?::[ –-]*|\b(?:to|that);?)$")
_RECOMMENDATIONS = regex.compile(
    r"""^(?:
      (?:\w+\ ){0,2}recommend(?:ation|ed)(?:s|\(s\))?                           # Officer recommendation:
        (?:\ (?:to|for)\ |\W*$|\ ?[:\t])
    | (?:proposed\ decision|decisions?\ (?:required|sought|requested)|action\ required)s?\b   # Decision required
    | [\w -]{2,44}\ (?:is|are)\ (?:recommended|asked|requested|invited)\ (?:to|that)\b        # Cabinet is asked to
    | that\ (?:the\ )?(?:\w+\ ){0,4}(?:committee|cabinet|council)(?:\ \w+)?:$                   # That Cabinet notes:
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_KEY_DECISION = regex.compile(
    r"""
      \bkey\ decision\b (?:[^./:?]{0,30}[:?]{1,2})?
        [^./:?]{0,36}? \b(?:yes|no)\b (?!\.?\ ?/|\.\ ?\d|\ \d{3})     # Key decision? No
    | \b(?:this\ is|not)\ a\ key\ decision\b                        # This is not a key decision
    | \bkey\ decision\b [^./:?]{0,30} :\ ? key\ decision\b (?!\ ?/|\ or\b)   # Key decision or not: Key decision
    | \bnon[ -]key\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_CONTACT_LABEL = regex.compile(
    r"""
      (?:^|\t)(?:report\ |officer\ )?contact(?:\ officers?|\ details|\ names?|\ person|s)?(?:\(s\))?\ ?(?:[:\t]|$)
    | ^(?:report\ )?(?:authors?|written\ by|prepared\ by)\b             # Report author: Ada Brook
    | ^for\ (?:further|more)\ information,?\ (?:please\ )?contact\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_EMAIL = regex.compile(r"\w\.\w+@[\w.-]+\.(?:uk|wales|scot|cymru)\b")
_TWO_CAPITALISED_WORDS = regex.compile(r"\b\p{Lu}[\p{L}.]{0,20} \p{Lu}[\p{L}’'-]{1,30}")
_PERSONAL_EMAIL = regex.compile(r"\b(\p{L}{2,30})\.(\p{L}{3,30})\d*@")
_LEAD_IN = regex.compile(
    r"""
    \b
    (?: (?<! ^ \(? \w{1,3} [.)] \  )                           # not the verb of a clause: "A. recommends to"
        recommends                                             # "The panel recommends that the council:"
      | (?:is|are) \  (?:recommended|asked|requested|invited)  # "Members are asked to:"
    ) \  (?:to|that) \b [^:]{0,30} :
    """,
    regex.VERBOSE,
)
_NOT_TITLE_LINE = regex.compile(
    r"""
      (?i:report|part\ \w{1,3}\b|.*recommend) | \p{Ll} | .*:                # a heading, a sentence or a label
    | \W?(?i:paper|(?:agenda\ )?item|ref|reference|no|appendix|annex|enclosure|version)\b  # Paper No. 31-204
    | \S{0,20}\p{L}\S{0,20}\d\S{0,20}$                                      # CAB/31/12
    """,
    regex.VERBOSE,
)
_DATE = regex.compile(
    r"""
      \b \d{1,2} (?:st|nd|rd|th)? \  \p{Lu}\p{L}{2,8} ,? \  (?:19|20)\d\d \b  # "4th June 2031"
    | \b \d\d? / \d\d? / (?:20)?\d\d \b                                       # "4/6/31", "04/06/2031"
    """,
    regex.VERBOSE,
)
_DATE_LABEL = regex.compile(r"(?:^|\t)(?:meeting |decision )?date(?: of (?:meeting|decision))?\b", regex.IGNORECASE)
_NAMES_MEETING = regex.compile(rf"{COMMITTEE}|meeting", regex.IGNORECASE)  # an application has other dates
_COMMITTEE = regex.compile(
    rf"""
      (?:^|\t)(?:committee|meeting|report\ to)\ ?[:\t]\s*\p{{L}}                # Report to: Audit
    | (?:^|\t)(?:to:\s)?(?:[\p{{L}}&,’'-]{{1,20}}\ ){{0,7}}
        {COMMITTEE_OR_CABINET}(?:$|\t|\W{{1,3}}\d)                              # Audit Committee - 4 June
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ADDRESSEE_LABEL = regex.compile(r"(?i)(?:^|\t)report to ?[:\t]\s*")
_ADDRESSES_MEETING = regex.compile(
    rf"(?i)\b(?:{COMMITTEE_OR_CABINET}|meeting|agenda|report to|key decision|wards?\b.{{0,12}}:|full council)"
)
_ONE_DECISION_TAKER = regex.compile(r"\b(?:delegated decision|decision (?:to be )?taken by)\b", regex.IGNORECASE)
_COMMITTEE_AT_END = regex.compile(rf"(?i)\b{COMMITTEE}$")
_AMOUNT = regex.compile(r"[-(£$€ ]{0,4}\d[\d,. ]{2,18}[)km]?")
_MEMBERS_REPORT = regex.compile(r"report of the (?:leader|portfolio holder|cabinet member)\b", regex.IGNORECASE)
_NOT_A_TITLE = regex.compile(
    rf"""
      (?:agenda\ item|item\ no|date|wards?|author|contact|to|from|subject|title)\ ?(?::|$)      # Subject:
    | {REPORT_OF} | report\ to\b                                                               # Report of the Leader
    | (?:\w+\ ){{0,3}}(?P<body>{BODY_NOUN}|directorate|department)$                              # Audit Committee
    | (?:\w+\ ){{1,2}}(?:and|&)\ (?:\w+\ ){{1,2}}services$                            # Roads and Amenity Services
    | (?:(?:public|open|decision|{BODY_NOUN})\ )*(?:report|decision|details)$                  # Cabinet Report
    | (?:purpose|summary|introduction|background|recommendations?|audit\ trail)                # Purpose of Report
        (?:\ of\ (?:the\ )?report)?$
    | (?:{RANK}\ )?(?:director|head)\ (?:of|for)\ [\w ,&]+$                                  # Head of Finance
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_LABEL_IN_TITLE = regex.compile(
    rf"""
      \b(?:date|wards?|author|{REPORT_OF}|contact|officer|portfolio)\b[\w\ ()]{{0,16}}:       # Wards affected:
    | \b\d\d/\d\d/\d{{4}}\b                                                                 # a date from another cell
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NOT_IN_RECOMMENDATION = regex.compile(
    r"""
      \b(?:Reasons?\ for\ (?:the\ )?(?:[Rr]ecommendation|[Dd]ecision)|REASONS?\ FOR)    # the next heading
    | \b\d{1,2}\.?\ (?:Background|Introduction|BACKGROUND|INTRODUCTION)\b
    | \b(?:Contact\ [Oo]fficer|Background\ [Pp]apers)|@                                 # the end of the report
    """,
    regex.VERBOSE,
)


def check_report(report: Report, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report fields that are printed but were not extracted, and implausible values."""
    lines = list(lines_of([block for block in blocks if not _is_list_of_data(block)]))
    is_statement = _is_statement(report, blocks)
    is_for_meeting = _is_for_meeting(report, lines)
    severity: Severity = "warning" if is_for_meeting or report.recommendations else "info"
    yield from missing_fields("report", {"title": report.title}, report.where, severity)
    if not is_statement:
        printed = _printed_fields(report, lines)
        if not is_for_meeting:
            printed["date"] = None  # any date that it prints is not that of a meeting
        yield from lost_fields("report", printed, report.where)
        usual = {"date": report.date, "committee": report.committee, "recommendations": report.recommendations}
        if not any((*usual.values(), *printed.values())):
            yield from missing_fields("report", usual, report.where, "info")
    has_title_block = is_for_meeting and not is_statement  # otherwise the next line is a subtitle or a period
    yield from _check_title(report, blocks if has_title_block else ())
    yield from check_applications(report, list(lines_of(blocks)))
    yield from check_bodies(report.committee, None, report.where)
    yield from check_names(report.contact_officers)
    for contact in report.contact_officers:
        if contact.name and contact.email and _is_someone_elses(contact.email, contact.name):
            yield implausible("email address", contact.email, f"does not match {contact.name}", contact.where)
    for recommendation in report.recommendations:
        if is_cut_short(recommendation.text) and not _ends_with_table(recommendation, blocks):
            yield cut_short("recommendation", recommendation.text, recommendation.where)
        elif fault := _fault_in(recommendation.text):
            yield implausible("recommendation", recommendation.text, fault, recommendation.where)
    yield from _check_clauses(report, blocks)
    papers = (*report.appendices, *(paper.title for paper in report.background_papers))
    if report.appendices and (entry := _entry_left_out(papers, blocks[-END_BLOCKS:], lambda _: True)):
        yield from lost_fields("report", {"one of the listed papers": entry.full_text}, entry.where)


def _check_clauses(report: Report, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report a clause that the recommendations lack: directly beside one of theirs, or further down their series."""
    texts = (recommendation.full_text for recommendation in report.recommendations)
    if clause := _entry_left_out(texts, blocks, partial(_is_recommended, report.recommendations)):
        yield lost_clause(clause)
    else:
        lead_ins = [recommendation.lead_in or "" for recommendation in report.recommendations]
        yield from check_series(report.recommendations, blocks, [*lead_ins, report.reason_for_recommendation or ""])


def _is_list_of_data(block: SectionBlock) -> bool:
    """Whether a block is a table with headed columns and many rows, none of which is a field of a title block."""
    table = block.table
    return table is not None and sum(map(bool, table.columns)) >= MIN_DATA_COLUMNS and len(table.rows) >= MIN_DATA_ROWS


def _is_for_meeting(report: Report, lines: Sequence[str]) -> bool:
    """Whether a paper is addressed to a meeting, unlike a study, a form or a list that was read as a report."""
    if report.committee or report.date or report.agenda_item or report.applications:
        return True
    return any(_ADDRESSES_MEETING.search(line[:MAX_LABEL_CHARS]) for line in lines[:TITLE_BLOCK_LINES])


def _is_statement(report: Report, blocks: Blocks) -> bool:
    """Whether a paper is mostly a table of amounts, such as accounts or a budget, and so has no title block."""
    if report.committee or report.recommendations:
        return False
    cells = [cell for block in blocks if block.table for row in block.table.rows for cell in row if cell]
    numbers = sum(_AMOUNT.fullmatch(cell) is not None for cell in cells)
    return numbers >= max(MIN_STATEMENT_NUMBERS, STATEMENT_NUMBER_SHARE * len(cells)) and not any(
        _RECOMMENDATIONS.match(block.text[:MAX_LABEL_CHARS]) for block in blocks
    )


def _printed_fields(report: Report, lines: list[str]) -> dict[str, str | None]:
    """For each empty field, the line that appears to print it."""
    top = [line for line in lines[:TITLE_BLOCK_LINES] if line.count("\t") < MAX_FIELD_CELLS]
    starts = (line[:MAX_LABEL_CHARS] for line, below in pairwise([*lines, ""]) if below.lower().rstrip(".") != "none")
    fields = [line for line in top if key_of(line) not in key_of(report.title)]
    dated = [line for line in fields if not report.applications or _NAMES_MEETING.search(line)]
    has_committee = report.committee or first_line_with(_ONE_DECISION_TAKER, top) or any(map(_is_to_readers, top))
    on_key = (" ".join(lines[at : at + FIELD_LINES]) for at, line in enumerate(lines) if "key" in line.lower())
    return {
        "date": None if report.date else next(filter(_is_date_field, dated), None),
        "committee": None if has_committee else first_line_with(_COMMITTEE, fields),
        "recommendations": None if report.recommendations else first_line_with(_RECOMMENDATIONS, starts),
        "key decision": first_line_with(_KEY_DECISION, on_key) if report.key_decision is None else None,
        "contact officer": None if any(officer.name for officer in report.contact_officers) else _contact_line(lines),
    }


def _is_to_readers(line: str) -> bool:
    """Whether a line addresses the report to people who do not meet: "Report to: All Parish Clerks"."""
    label = _ADDRESSEE_LABEL.search(line)
    return label is not None and names_readers(line[label.end() :].partition("\t")[0])


def _is_date_field(line: str) -> bool:
    """Whether a line has a date with a label, beside a committee or nearly alone."""
    rest, dates = _DATE.subn("", line)
    is_short = len(rest.split()) <= MAX_WORDS_BESIDE_DATE
    return bool(dates and (is_short or _DATE_LABEL.search(line) or _COMMITTEE.search(line)))


def _contact_line(lines: list[str]) -> str | None:
    """A contact label that is followed by a name, or a person's address. Many reports give only a post or a team."""
    for line, below in pairwise([*lines, ""]):
        if label := _CONTACT_LABEL.search(line[:MAX_LABEL_CHARS]):
            value = line[label.end() :].strip(": \t") or below
            if any(map(name_shaped, _TWO_CAPITALISED_WORDS.findall(value[:MAX_LABEL_CHARS]))):
                return f"{line} {below}" if value == below else line[label.start() :]
        if "@" in line and _EMAIL.search(line):
            address = _PERSONAL_EMAIL.search(line)
            if address and name_shaped(" ".join(address.groups()).title()):
                return line[address.start() :]
    return None


def _check_title(report: Report, blocks: Blocks) -> Iterator[Diagnostic]:
    title = report.title or ""
    is_long = len(title.split()) > MAX_TITLE_WORDS and not report.applications  # whose proposal is its title
    other = _NOT_A_TITLE.match(title)
    is_other = other and not (other["body"] and _is_about_body(report)) and not _is_titled_as_report_of(report)
    if is_long or _LABEL_IN_TITLE.search(title):
        yield implausible("report title", title, "contains other parts of the title block", report.where)
    elif _MEMBERS_REPORT.match(title) and not report.recommendations:
        return  # a member's account of their work has no other title
    elif title and (is_other or key_of(title) in (key_of(report.committee), key_of(report.author))):
        yield implausible("report title", title, "looks like a label, a heading, a post or a committee", report.where)
    elif title and (line := _next_title_line(report, blocks)):
        yield implausible("report title", title, f"may continue with {quoted(line)}", report.where)


def _is_titled_as_report_of(report: Report) -> bool:
    """Whether a title such as "Report of the Harbour Review" has its own label, and the author is another line."""
    is_labelled = report.author is not None and report.title in report.header.values()
    return is_labelled and key_of(report.title).startswith(key_of("report of"))


def _is_about_body(report: Report) -> bool:
    """Whether the body in a report's title is its subject: under a label, or a committee that reports to another."""
    if report.title in report.header.values():
        return True
    if report.committee is None or not _COMMITTEE_AT_END.search(report.title or ""):
        return False
    return not terms_of(report.title) <= terms_of(report.committee)


def _next_title_line(report: Report, blocks: Blocks) -> str | None:
    """A short line under the title, in the same style, that no other field holds."""
    if any(application.site == report.title for application in report.applications):
        return None  # the next field of the form follows it
    title = key_of(report.title)
    headings = (part.heading for part in report.content)
    fields = (report.title, *report.header, *report.header.values(), report.author, report.committee, *headings)
    for block, below in pairwise(block for block in blocks[:TITLE_BLOCK_LINES] if block.text):
        if key_of(block.text).endswith(title):  # only where it is first printed: a form may repeat it in another field
            same_style = (below.kind, below.level, below.label) == (block.kind, block.level, None)
            is_other = _NOT_TITLE_LINE.match(below.text) or _DATE.search(below.text)
            is_held = key_of(below.text.removeprefix("By ")) in key_of(" ".join(filter(None, fields)))
            is_next = same_style and len(below.text) in TITLE_LINE_CHARS and not (is_other or is_held)
            return below.text if is_next else None
    return None


def _is_someone_elses(email: str, name: str) -> bool:
    """Whether an address of the form first.last@ has no part of a name in it."""
    stems = [word[:NAME_STEM_CHARS] for word in folded_words(name) if len(word) > 1]
    address = _PERSONAL_EMAIL.match(email.lower())
    is_team = address is None or not is_plausible_name(" ".join(address.groups()))
    return not is_team and not any(stem in email.lower().partition("@")[0] for stem in stems)


def _ends_with_table(recommendation: Recommendation, blocks: Blocks) -> bool:
    """Whether the last words of a recommendation introduce a table, which is among the report's tables."""
    above_tables = (block.text for block, below in pairwise(blocks) if block.text and below.table is not None)
    return any(recommendation.text.endswith(text) for text in above_tables)


def _fault_in(recommendation: str) -> str | None:
    """Describe why a recommendation appears to start or end in the wrong place, if it does."""
    # Where several lead-ins say which clauses are to be noted and which approved, they all stay in the text.
    starts = [lead_in.start() for lead_in in _LEAD_IN.finditer(recommendation)]
    if len(starts) == 1 and starts[0] <= MAX_CHARS_BEFORE_REQUEST:
        return "starts with the words that introduce it"
    match = _NOT_IN_RECOMMENDATION.search(recommendation)
    return f"runs on into {quoted(match[0])}" if match else None


def _entry_left_out(
    values: Iterable[str], blocks: Blocks, is_own: Callable[[SectionBlock], bool]
) -> SectionBlock | None:
    """An entry of a printed list that the values lack, although they have the entry before or after it.

    `is_own` says whether a block whose words the values have is one of their entries.
    """
    held = key_of(" ".join(values))
    if not held:
        return None
    for pair in pairwise(blocks):
        if not _are_consecutive_entries(*pair):
            continue
        for kept, lost in permutations(pair):
            start = kept.text[:COMPARED_CHARS]
            if key_of(start) not in held or not is_own(kept):
                continue
            name = attached_name(lost.text)  # without any "Yes" that ticks it off
            if name and key_of(name[:COMPARED_CHARS]) not in held:
                is_restated = sum(block.text.startswith(start) for block in blocks) > 1  # so this may be another list
                if not (is_restated or _INTRODUCES.search(lost.text[-8:])):
                    return lost
    return None


def _is_recommended(recommendations: Sequence[Recommendation], block: SectionBlock) -> bool:
    """Whether a block is an entry of a recommendation: it is on one of its pages, and starts a line of it.

    A list in the body may have the same words: "C. the scale of fees" and "agree that the scale of fees be raised".
    """
    pages = {where.page for where in block.where}
    words = folded_words(block.text[:COMPARED_CHARS])
    with_label = " ".join(folded_words(block.full_text))
    for recommendation in recommendations:
        if pages and recommendation.where and pages.isdisjoint(where.page for where in recommendation.where):
            continue
        entries = (recommendation.text, *(clause.text for clause in recommendation.clauses))
        if any(folded_words(entry[:COMPARED_CHARS])[: len(words)] == words for entry in entries):
            return True
        if f" {with_label} " in f" {' '.join(folded_words(recommendation.text))} ":  # a clause within a clause
            return True
    return False


def _are_consecutive_entries(block: SectionBlock, following: SectionBlock) -> bool:
    """Whether two blocks are of one list. Plain numbers may count paragraphs, so the sentence must run on too."""
    if is_appendix_entry(block.text):
        return is_appendix_entry(following.text) and block.kind == following.kind
    if not (block.label and following.label and block.text) or following.kind == "heading" != block.kind:
        return False
    if (key_of(block.label), key_of(following.label)) in _NEXT_LABELS:
        return True
    is_clause = block.label.endswith(")") or block.text.endswith((";", ",", " and"))
    return is_clause and block.kind != "heading" and is_next_label(block.label, following.label)
