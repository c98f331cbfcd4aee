"""Match the papers of a pack to its agenda items, with the matcher for the separate files of a meeting."""

from collections.abc import Iterable, Mapping, Sequence, Set
from copy import copy
from itertools import islice, takewhile

from agendaparse.extractors.agenda.records.items import build_agenda
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.records import build_meeting
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_council_name
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.paper_lines import Feature, line_features
from agendaparse.grammar.reports.appendices import names_addendum
from agendaparse.grammar.reports.field_lines import starts_report_field
from agendaparse.grammar.reports.labels import split_labels
from agendaparse.grammar.reports.title_lines import line_kind, read_meeting_line
from agendaparse.grammar.text import folded_words
from agendaparse.matching import papers as described
from agendaparse.matching.assign import assign_papers
from agendaparse.matching.evidence import ABOUT_MINUTES
from agendaparse.matching.items import Item, ItemList, Match
from agendaparse.matching.titles import ROUTINE_WORDS, same_body, similarity, terms_of
from agendaparse.models import AgendaItem, Minutes, Report, Section
from agendaparse.pipeline.label import LabelledReport
from agendaparse.pipeline.label_front import PackFront
from agendaparse.split import Paper
from agendaparse.split.assignment import papers_to_match
from agendaparse.split.starts import Place
from agendaparse.utils.grouping import group_pairs

TITLE_LINES = 16  # among which a title or an application number may be printed without a label
MIN_SIMILARITY = 0.8  # to the title of an item that expects no paper. A title that is half of it scores 0.83

_BY_WORDS = frozenset({"title", "description", "text"})
_PROMISED = regex.compile(r"(?i)\b(?:to follow(?! up)|attached|enclosed|to be (?:tabled|circulated))\b")


def match_papers(
    papers: Sequence[Paper], front: PackFront, reports: Sequence[LabelledReport], ctx: Context
) -> dict[Place, str]:
    """The item of each paper that has none yet, where the evidence of its title block is clear."""
    quiet = ctx.fresh()  # the front sheet's diagnostics are reported when it is extracted
    items = ItemList()
    meeting = build_meeting(front.sheet, quiet)
    items.add_agenda(build_agenda(front.sheet.agenda if front.sheet.agenda.listed else front.agenda, quiet))
    name = described.MeetingName(*((meeting.council, meeting.committee, meeting.date) if meeting else (None,) * 3))
    return match_items(papers, reports, items, name, ctx)


def match_items(
    papers: Sequence[Paper],
    reports: Sequence[LabelledReport],
    items: ItemList,
    name: described.MeetingName,
    ctx: Context,
) -> dict[Place, str]:
    """Match papers by their title blocks, and then the rest by their first lines, to the items that are still free."""
    unmatched = papers_to_match(papers)
    first_reports = {report.paper.place: report for report in reversed(reports)}  # a schedule has several
    blocks = {paper.place: ctx.guarded(_by_title_block, paper, first_reports.get(paper.place)) for paper in unmatched}
    spoken = _without_papers(items)
    found = _assign(blocks, items, name, spoken)
    free = _without(items, {*found.values(), *(paper.agenda_item for paper in papers)})
    lines = {paper.place: ctx.guarded(_by_first_lines, paper) for paper in unmatched if paper.place not in found}
    found |= _assign(lines, free, name, spoken)
    if any(_is_committee_under_council(paper.minutes, name) for paper in blocks.values() if paper and paper.minutes):
        # Council's own minutes are what an item "Minutes" is for, unlike "Minutes of Committees".
        free = _without(free, {item.number for item in free.items if "committee" not in terms_of(item.title)})
    return found | _by_only_minutes_item(papers, found, _without(free, set(found.values())))


def _is_committee_under_council(minutes: Minutes, name: described.MeetingName) -> bool:
    """Whether the pack is full Council's, and the minutes are of another body."""
    return (name.committee or "").lower().endswith("council") and not same_body(minutes.committee, "Council")


def _assign(
    descriptions: Mapping[Place, described.Paper | None],
    items: ItemList,
    name: described.MeetingName,
    spoken: Set[Item],
) -> dict[Place, str]:
    """Look up the exact titles first, because each other paper is scored against every item."""
    places = {paper: place for place, paper in descriptions.items() if paper}
    exact = _by_exact_title(places, items)
    matches = assign_papers([paper for paper in places if paper not in exact], items, name, exact, complete=True)
    found = dict(exact)
    taken = set(exact.values())
    of_kind = {match.item for match in matches.values() if "kind" in match.evidence}
    for paper, match in matches.items():
        if match.item in of_kind and _shares_only_routine_word(paper, match):
            continue  # a fragment titled "Plan", when the work plan itself was found
        is_main_report = paper.reports and not any(map(names_addendum, paper.titles))
        expects_none = match.item in spoken or (match.item in taken and is_main_report)
        if not expects_none or _names_item(paper, match):
            found[paper] = match.item
    return {places[paper]: item.number for paper, item in found.items() if item.number}


def _shares_only_routine_word(paper: described.Paper, match: Match) -> bool:
    """Whether the only evidence is a title of one word that many items have."""
    terms = terms_of(" ".join(paper.titles))
    return match.evidence == ("title",) and len(terms) == 1 and terms <= ROUTINE_WORDS


def _without_papers(items: ItemList) -> set[Item]:
    """The items that have no pages and promise none, on an agenda that gives the pages of others."""
    unpaged = {item for item in items.items if not any(entry.pages for entry in item.entries)}
    if len(unpaged) == len(items.items):
        return set()
    return {item for item in unpaged if not any(map(_promises_paper, item.entries))}


def _promises_paper(entry: AgendaItem) -> bool:
    return _PROMISED.search(f"{entry.title} {entry.description or ''}") is not None


def _names_item(paper: described.Paper, match: Match) -> bool:
    """Whether a paper has more in common with an item than a few words: its number, or most of its title."""
    if not _BY_WORDS.issuperset(match.evidence):
        return True
    titles = (title for title in paper.titles if not starts_report_field(title))
    return any(similarity(terms_of(title), terms_of(match.item.title)) >= MIN_SIMILARITY for title in titles)


def _by_only_minutes_item(papers: Sequence[Paper], found: Mapping[Place, str], free: ItemList) -> dict[Place, str]:
    """If no minutes have an item, match them to the only one about minutes. They may name their body differently."""
    numbers = [item.number for item in free.items if item.number and ABOUT_MINUTES.search(item.title or "")]
    minutes = [paper for paper in papers if paper.kind == "minutes"]
    if len(numbers) != 1 or any(paper.agenda_item or paper.place in found for paper in minutes):
        return {}
    return {paper.place: numbers[0] for paper in minutes}


def _by_exact_title(papers: Iterable[described.Paper], items: ItemList) -> dict[described.Paper, Item]:
    """Match each report that has the very title of one item and no other number, however similar the others are."""
    by_title = group_pairs(
        (tuple(folded_words(item.title)), item) for item in items.items if item.title and item.number
    )
    found = {}
    for paper in papers:
        title = paper.reports[0].title if paper.reports else None
        same = by_title.get(tuple(folded_words(title)), []) if title else []
        if len(same) == 1 and paper.number in (None, same[0].number):
            found[paper] = same[0]
    return found


def _without(items: ItemList, numbers: Set[str | None]) -> ItemList:
    rest = copy(items)
    rest.items = [item for item in items.items if item.number not in numbers]
    return rest


def _by_title_block(paper: Paper, labelled: LabelledReport | None) -> described.Paper:
    """Describe a paper by the title, numbers, body and date at its top."""
    lines = _lines(paper, TITLE_LINES if paper.kind == "report" else 2 * described.HEADING_BLOCKS)
    if paper.kind == "minutes":
        texts = list(
            takewhile(
                lambda text: not starts_present_list(text),
                (block.full_text for block in islice(paper.blocks, TITLE_LINES)),
            )
        )
        bodies = (read_meeting_line(text)[0] for text in texts if not is_council_name(text))
        date = next((found.date for found in find_dates(" ".join(texts))), None)
        minutes = Minutes(committee=next(filter(None, bodies), None), date=date)
        return described.Paper(
            titles=lines[: described.HEADING_BLOCKS], number=paper.named_item, minutes=minutes, is_bound=True
        )
    if labelled is None:
        return described.Paper(
            titles=(paper.title or "", *lines[:1]),
            number=paper.named_item,
            sections=(Section(kind=paper.kind),),
            is_bound=True,
        )
    block = labelled.structure.title_block
    titles = (
        block.title,
        block.site,
        paper.title if paper.bookmarked else None,
        next(filter(None, map(find_reference, lines)), None),
    )
    report = Report(title=block.title, reference=block.reference, committee=block.committee, date=block.date)
    return described.Paper(
        titles=tuple(filter(None, titles)),
        number=block.agenda_item or paper.named_item,
        reports=(report,),
        is_bound=True,
    )


def _by_first_lines(paper: Paper) -> described.Paper | None:
    """Describe a paper whose title was not recognised. Any line above a report's text may be its title."""
    values = (value for line in _lines(paper) for _, value in split_labels(line) if line_kind(value) == "subject")
    return (
        described.Paper(titles=tuple(values), is_bound=True)
        if paper.kind == "report" and not paper.named_item
        else None
    )


def _lines(paper: Paper, count: int = TITLE_LINES) -> tuple[str, ...]:
    """The texts at the top of a paper, except its prose and the headings of its sections."""
    texts = (block.text for block in islice(paper.blocks, count) if not block.numeral)
    return tuple(text for text in texts if line_features(text).isdisjoint({Feature.FIRST_SECTION, Feature.PROSE}))
