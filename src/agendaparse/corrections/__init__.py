"""Corrections saved from a review page: load them, apply them to a result, or score a result against them."""

from agendaparse.corrections.apply import correct, with_corrections
from agendaparse.corrections.saved import Change, Corrections, load_corrections
from agendaparse.corrections.score import Verdict, judge, judge_all

__all__ = ["Change", "Corrections", "Verdict", "correct", "judge", "judge_all", "load_corrections", "with_corrections"]
