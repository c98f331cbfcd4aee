"""Work programmes and forward plans."""

import datetime as dt
import warnings

from pydantic import Field

from agendaparse.models.common import Evidence, FrozenMap, MarkdownMixin, Record, TextMap
from agendaparse.models.context.parents import WithParent
from agendaparse.models.lists import EMPTY, Records, WithRecordTuples


class WorkPlanEntry(Record, WithParent):
    """A meeting and what is planned for it."""

    date: dt.date | None = Field(default=None, description="Date of the meeting; null when it is not a single day.")
    date_raw: str | None = Field(default=None, description="The date as printed ('Summer 2020'), or null.")
    items: tuple[str, ...] = Field(default=(), description="Titles planned for it, verbatim.")
    where: Evidence = ()


class RegisterEntry(Record, WithParent):
    """A row of a forward-plan register: one planned decision."""

    title: str = Field(description="Title of the decision, verbatim.")
    date: dt.date | None = Field(default=None, description="Date of the decision; null when it is not a single day.")
    date_raw: str | None = Field(default=None, description="The date as printed, or null.")
    decision_taker: str | None = Field(default=None, description="Who decides, as printed, or null.")
    lead_officer: str | None = Field(default=None, description="Who is responsible, as printed, or null.")
    kind: str | None = Field(default=None, description="Kind of decision or item, as printed, or null.")
    key_decision: bool | None = Field(default=None, description="Whether it is a key decision; null if not stated.")
    exempt: bool | None = Field(
        default=None, description="Whether it is taken in private, wholly or in part; null if not stated."
    )
    summary: str | None = Field(default=None, description="What it is about, verbatim, or null.")
    cells: TextMap = Field(default_factory=FrozenMap, description="Every column → full cell text.")
    where: Evidence = ()


with warnings.catch_warnings():
    # The field `register` shadows ABCMeta.register, which makes pydantic warn.
    # That method is never called on a work plan.
    warnings.filterwarnings("ignore", message='Field name "register"')

    class WorkPlan(MarkdownMixin, Record, WithParent, WithRecordTuples):
        """A work programme or forward plan."""

        title: str | None = Field(default=None, description="Title without the as-at note, or null.")
        as_at: dt.date | None = Field(default=None, description="Date on which it was drawn up, or null.")
        entries: Records[WorkPlanEntry] = Field(
            default=EMPTY,
            description="Meetings and their items; for a register, its rows grouped by meeting date.",
        )
        register: Records[RegisterEntry] = Field(
            default=EMPTY, description="Its rows, when it is printed as a forward-plan register."
        )
        in_exempt_section: bool = Field(default=False, description="True if its section is exempt.")
        where: Evidence = ()
