"""The split: where each paper of a pack starts, what kind it is and which agenda item it belongs to.

    blocks -> candidates -> first pass -> second pass -> papers -> kinds -> agenda items -> check against the agenda

1. `starts`, `bookmarks` and `paging` read what the publisher marked, which wins.
2. `candidates` finds the other places where a paper may start. `boundaries` is the first pass: it adds up the `signals`
   of each (`title_signals`, `page_signals`) and applies the `vetoes`.
3. `second_pass` reads the whole of each paper, and adds or drops starts. `paper_ends` leaves a signature with its
   report, and `text_stamps` adds the stamps in converted text.
4. The agenda is now read, and `contents` says which item a line names. `listed_starts` adds the papers that start with
   such a line, `agenda_starts` the pages without a title block, and `ranges` checks the page ranges.
   `repeated_forms` finds the tops of planning reports, and `report_ends` the appendices that have no heading.
5. `sources` combines these starts, and `papers` cuts there (`page_runs`) and gives each paper its kind.
   `bound_minutes` and `cases` find the papers inside papers.
6. `assignment` ties the papers to agenda items, and `reconcile` checks the result against the agenda.

`pages` has the tests of a single page that these steps share.
"""

from agendaparse.split.assignment import Listing, papers_to_match
from agendaparse.split.bound_minutes import whole_paper
from agendaparse.split.cases import cases_in
from agendaparse.split.listed_starts import with_listed_starts
from agendaparse.split.paging import infer_printed_pages, without_own_numbers
from agendaparse.split.paper import Paper, first_pack, revise_papers
from agendaparse.split.papers import (
    Split,
    cut_papers,
    first_listed_page,
    front_paper,
    last_list_page,
    link_papers,
    paging_before,
)
from agendaparse.split.repeated_forms import with_form_starts
from agendaparse.split.sources import initial_starts, rejected_starts
from agendaparse.split.starts import Place, Start
from agendaparse.split.unpaged import break_pages

__all__ = [
    "Listing", "Paper", "Place", "Split", "Start", "break_pages", "cases_in", "cut_papers", "first_listed_page",
    "first_pack", "front_paper", "infer_printed_pages", "initial_starts", "last_list_page", "link_papers",
    "paging_before", "papers_to_match", "rejected_starts", "revise_papers", "whole_paper",
    "with_form_starts", "with_listed_starts", "without_own_numbers",
]  # fmt: skip
