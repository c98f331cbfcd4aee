"""Match the papers of a pack to its agenda items, with the matcher for the separate files of a meeting."""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set
from copy import copy
from itertools import islice, takewhile

from agendaparse.extractors.agenda import Agenda
from agendaparse.extractors.agenda.records import extract_agenda
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.records import extract_meeting
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_council_name
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.grammar.paper_lines import Feature, line_features
from agendaparse.grammar.reports.labels import split_labels
from agendaparse.grammar.reports.title_lines import line_kind, read_meeting_line
from agendaparse.grammar.text import folded_words
from agendaparse.matching import papers as described
from agendaparse.matching.assign import assign_papers
from agendaparse.matching.evidence import ABOUT_MINUTES
from agendaparse.matching.items import ItemList
from agendaparse.models import Minutes, Report, Section
from agendaparse.pipeline.front import FrontCache
from agendaparse.split import Paper, Place
from agendaparse.utils.grouping import group_pairs

TITLE_ITEMS = 24  # blocks and tables at the start of a paper that hold its title block
TITLE_LINES = 16  # among which a title or an application number may be printed without a label
_WITHOUT_SUBJECT = ("appendix", "front_sheet", "supplement_letter")


def match_papers(papers: Sequence[Paper], agenda: Agenda, fronts: FrontCache, ctx: Context) -> dict[Place, str]:
    """The item of each paper that has none yet, where the evidence is clear. Only title blocks are read."""
    if not any(map(_needs_match, papers)):
        return {}
    quiet = ctx.fresh()  # the front sheet's diagnostics are reported when it is extracted
    front = fronts.get(papers, agenda, ctx.properties).label_front_sheet()
    items = ItemList()
    meeting = extract_meeting(front, quiet)
    items.add_agenda(extract_agenda(front.agenda if front.agenda.listed else agenda, quiet))
    name = described.MeetingName(*((meeting.council, meeting.committee, meeting.date) if meeting else (None,) * 3))
    return match_items(papers, items, name, ctx)


def match_items(
    papers: Sequence[Paper], items: ItemList, name: described.MeetingName, ctx: Context
) -> dict[Place, str]:
    """Match papers by their title blocks, and then the rest by their first lines, to the items that are still free."""
    unmatched = list(filter(_needs_match, papers[1:]))
    found: dict[Place, str] = {}
    free = items
    for describe in (_by_title_block, _by_first_lines):
        places = {
            description: paper.place
            for paper in unmatched
            if paper.place not in found and (description := ctx.guarded(describe, paper))
        }
        matches = assign_papers(list(places), free, name, {}, complete=True)
        found |= {places[paper]: match.item.number for paper, match in matches.items() if match.item.number}
        found |= _by_exact_title(places, free)
        free = _without(free, {*found.values(), *(paper.agenda_item for paper in papers)})
    return found | _by_only_minutes_item(papers, found, free)


def _needs_match(paper: Paper) -> bool:
    return paper.agenda_item is None and paper.kind not in _WITHOUT_SUBJECT


def _by_only_minutes_item(papers: Sequence[Paper], found: Mapping[Place, str], free: ItemList) -> dict[Place, str]:
    """If no minutes have an item, match them to the only one about minutes. They may name their body differently."""
    numbers = [item.number for item in free.items if item.number and ABOUT_MINUTES.search(item.title or "")]
    minutes = [paper for paper in papers if paper.kind == "minutes"]
    if len(numbers) != 1 or any(paper.agenda_item or paper.place in found for paper in minutes):
        return {}
    return {paper.place: numbers[0] for paper in minutes}


def _by_exact_title(places: Mapping[described.Paper, Place], items: ItemList) -> dict[Place, str]:
    """Match each report without an item number that has the very title of one item, however similar the others are."""
    numbers = group_pairs(
        (tuple(folded_words(item.title)), item.number) for item in items.items if item.title and item.number
    )
    found = {}
    for paper, place in places.items():
        title = paper.reports[0].title if paper.reports and not paper.number else None
        if title and len(same := numbers.get(tuple(folded_words(title)), [])) == 1:
            found[place] = same[0]
    return found


def _without(items: ItemList, numbers: Set[str | None]) -> ItemList:
    rest = copy(items)
    rest.items = [item for item in items.items if item.number not in numbers]
    return rest


def _by_title_block(paper: Paper) -> described.Paper:
    """Describe a paper by the title, numbers, body and date at its top."""
    from agendaparse.extractors.reports import label_report  # slow to import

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
    if paper.kind != "report":
        return described.Paper(
            titles=(paper.title or "", *lines[:1]),
            number=paper.named_item,
            sections=(Section(kind=paper.kind),),
            is_bound=True,
        )
    block = label_report(paper.items[:TITLE_ITEMS], paper.running_heads).title_block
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
