"""Merging: for each part of a paper, choose between the rules' records and the model's."""

from agendaparse.model_reader.merge.parts import Merged, is_other_kind, merge_paper
from agendaparse.model_reader.merge.starts import merge_starts, rejection_of

__all__ = ["Merged", "is_other_kind", "merge_paper", "merge_starts", "rejection_of"]
