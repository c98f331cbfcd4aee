"""Corrections saved from a review page: load them, apply them to a result, or compare a result with them."""

from agendaparse.corrections.apply import correct, with_corrections
from agendaparse.corrections.comparison import Comparison, compare, compare_all
from agendaparse.corrections.saved import Change, Corrections, load_corrections

__all__ = [
    "Change",
    "Comparison",
    "Corrections",
    "compare",
    "compare_all",
    "correct",
    "load_corrections",
    "with_corrections",
]
