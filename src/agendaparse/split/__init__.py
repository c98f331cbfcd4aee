"""The split: where each paper of a pack starts, what kind it is and which agenda item it belongs to."""

from agendaparse.split.assignment import file_minutes
from agendaparse.split.cases import cases_in
from agendaparse.split.openings import cut_openings
from agendaparse.split.paging import label_pages
from agendaparse.split.paper import Paper, revise_papers
from agendaparse.split.papers import Split, first_announced, front_paper, split

__all__ = [
    "Paper",
    "Split",
    "cases_in",
    "cut_openings",
    "file_minutes",
    "first_announced",
    "front_paper",
    "label_pages",
    "revise_papers",
    "split",
]
