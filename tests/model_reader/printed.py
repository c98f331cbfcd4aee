"""The guarantee of the model reader: it adds no words to a result."""

from typing import get_args

from agendaparse import models
from agendaparse.model_reader.text import words_of
from agendaparse.models.texts import texts_in

CLOSED = (models.AttendanceStatus, models.MemberRole, models.MotionKind, models.MotionOutcome, models.ResolutionKind)
CLOSED_WORDS = {word for words in (*CLOSED, models.ApplicationOutcome) for word in get_args(words)}


def unprinted_values(pack, rules, printed):
    """The texts of a result that are not in the printed text, in a closed list or in the rules' own result."""
    words = f" {' '.join(words_of(printed))} "
    found, own = (
        set(texts_in((one.meeting, one.membership, one.agenda, one.minutes, one.reports))) for one in (pack, rules)
    )
    return sorted(text for text in found - CLOSED_WORDS - own if f" {' '.join(words_of(text))} " not in words)
