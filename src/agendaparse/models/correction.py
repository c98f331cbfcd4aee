"""Manual corrections that were applied to a result."""

from typing import Literal

from pydantic import Field

from agendaparse.models.common import Evidence, Record

CorrectionAction = Literal["correct", "add", "strike"]
"""`correct` changes a field, `add` adds a record, and `strike` removes one."""


class Correction(Record):
    """A manual correction that was applied to this result."""

    action: CorrectionAction = Field(description="The kind of change.")
    path: str = Field(
        description=(
            "Path of the field or record ('minutes[0].items[3].title'); for a removed record, its former path. In a "
            "merged pack, the path refers to the result of its own file."
        )
    )
    read: str | None = Field(
        default=None,
        description="The value before the correction: text as it is, other types as JSON; null if there was none.",
    )
    where: Evidence = ()
