"""The split: where each paper of a pack starts, what kind it is and which agenda item it belongs to.

    blocks -> candidates -> first pass -> second pass -> papers -> kinds -> agenda items -> check against the agenda

1. `starts`, `bookmarks` and `paging` read what the publisher marked, which wins. `heading_bookmarks` finds the
   bookmarks that start nothing.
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

from agendaparse.split.paper import Paper

__all__ = ["Paper"]
