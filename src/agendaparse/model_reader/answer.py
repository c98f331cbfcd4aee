"""The form of a model's answer. It can hold only pointers and words from closed lists.

A field that is missing or null says nothing. An empty list or an empty pointer states that the paper has no such thing.
"""

import json
from collections.abc import Iterator
from typing import Annotated, Any, Literal, TypeVar

from pydantic import BaseModel, BeforeValidator, ValidationError, ValidatorFunctionWrapHandler, WrapValidator

from agendaparse.models import (
    ApplicationOutcome,
    AttendanceStatus,
    ChairRole,
    MemberRole,
    MotionKind,
    MotionOutcome,
    SectionKind,
)
from agendaparse.models.minutes import InterestKind

MAX_REPLY_CHARS = 1_000_000

T = TypeVar("T")


def _none_if_invalid(value: object, validate: ValidatorFunctionWrapHandler) -> object:
    try:
        return validate(value)
    except ValidationError:
        return None


# A value of another type, such as a bare count, is a pointer that will not be found. It does not spoil the answer.
Pointer = Annotated[str, BeforeValidator(lambda value: value if isinstance(value, str) else json.dumps(value))]
Choice = Annotated[T | None, WrapValidator(_none_if_invalid)]
"""A word from a closed list. Any other word says nothing."""


class Attendee(BaseModel):
    """A person in an attendance list."""

    name: Pointer | None = None
    role: Choice[ChairRole] = None
    role_words: Pointer | None = None
    position: Pointer | None = None
    substitute_for: Pointer | None = None


class AttendanceList(BaseModel):
    """The people who have one status under one label."""

    status: Choice[AttendanceStatus] = None
    status_words: Pointer | None = None
    people: list[Attendee] | None = None


class Member(BaseModel):
    """A member of the body that meets."""

    name: Pointer | None = None
    role: Choice[MemberRole] = None
    role_words: Pointer | None = None


class Side(BaseModel):
    """One side of a vote."""

    count: Pointer | None = None
    names: list[Pointer] | None = None


class Motion(BaseModel):
    """A motion and its vote."""

    kind: Choice[MotionKind] = None
    text: Pointer | None = None
    mover: Pointer | None = None
    seconder: Pointer | None = None
    outcome: Choice[MotionOutcome] = None
    outcome_words: Pointer | None = None
    unanimous_words: Pointer | None = None
    ayes: Side | None = None
    noes: Side | None = None
    abstentions: Side | None = None


class Resolution(BaseModel):
    """A decision under its cue."""

    cue: Pointer | None = None
    text: Pointer | None = None


class Declaration(BaseModel):
    """An interest that a person or a group declared."""

    name: Pointer | None = None
    group: Pointer | None = None
    interest: Pointer | None = None
    items: list[Pointer] | None = None
    kind: Choice[InterestKind] = None
    kind_words: Pointer | None = None
    withdrew: Choice[bool] = None
    withdrew_words: Pointer | None = None


class Action(BaseModel):
    """A task that the meeting assigned."""

    text: Pointer | None = None
    owner: Pointer | None = None


class Application(BaseModel):
    """A planning or licensing application."""

    reference: Pointer | None = None
    site: Pointer | None = None
    proposal: Pointer | None = None
    outcome: Choice[ApplicationOutcome] = None
    outcome_words: Pointer | None = None


class Contact(BaseModel):
    """A contact officer."""

    name: Pointer | None = None
    role: Pointer | None = None
    telephone: Pointer | None = None
    email: Pointer | None = None


class Consideration(BaseModel):
    """A further body that a report goes to."""

    body: Pointer | None = None
    date: Pointer | None = None


class AgendaItem(BaseModel):
    """An item of an agenda."""

    number: Pointer | None = None
    title: Pointer | None = None
    sub_item: Choice[bool] = None
    pages: Pointer | None = None


class MinuteItem(BaseModel):
    """A minute. One without a number and a title continues the minute before it."""

    number: Pointer | None = None
    title: Pointer | None = None
    sub_item: Choice[bool] = None
    declarations: list[Declaration] | None = None
    motions: list[Motion] | None = None
    resolutions: list[Resolution] | None = None
    narrative_decisions: list[Pointer] | None = None
    actions: list[Action] | None = None
    applications: list[Application] | None = None


PaperKind = Literal["minutes", "agenda", "agenda_and_minutes", "report", "other"]


class PaperAnswer(BaseModel):
    """What one paper, or one window of it, holds."""

    kind: Choice[PaperKind] = None
    council: Pointer | None = None
    committee: Pointer | None = None
    date: Pointer | None = None
    time: Pointer | None = None
    venue: Pointer | None = None
    membership: list[Member] | None = None
    agenda: list[AgendaItem] | None = None
    attendance: list[AttendanceList] | None = None
    items: list[MinuteItem] | None = None
    title: Pointer | None = None
    author: Pointer | None = None
    also_considered_by: list[Consideration] | None = None
    key_decision: Choice[bool] = None
    key_decision_words: Pointer | None = None
    recommendations: list[Pointer] | None = None
    contacts: list[Contact] | None = None
    applications: list[Application] | None = None


class PaperStart(BaseModel):
    """The first page of a paper."""

    page: Choice[int] = None
    kind: Choice[SectionKind] = None
    first_words: Pointer | None = None


class StartsAnswer(BaseModel):
    """Where the papers of a pack start."""

    papers: list[PaperStart] | None = None


Answer = PaperAnswer | StartsAnswer


def read_answer[A: BaseModel](reply: str, form: type[A]) -> A:
    """Read the JSON object in a reply, which may have reasoning, a code fence or a sentence around it.

    Raises:
        ValueError: The reply has no such object. The message says why, and quotes nothing from the reply.
    """
    if len(reply) > MAX_REPLY_CHARS:
        raise ValueError("it is far too long")
    text = reply.rpartition("</think>")[2].partition("<think>")[0]
    if "{" not in text:
        raise ValueError("it is not JSON" if text.strip() else "it is empty")
    try:
        values, _ = json.JSONDecoder(strict=False).raw_decode(text, text.index("{"))
        json.dumps(values, ensure_ascii=False).encode()  # half a surrogate pair could not be stored
        return form.model_validate(values)
    except ValidationError:
        raise ValueError("its JSON does not have the requested form") from None
    except ValueError, RecursionError:
        raise ValueError("its JSON is malformed or cut off") from None


def pointers_in(value: object) -> Iterator[str]:
    """Yield every text of an answer that looks like a pointer."""
    if isinstance(value, BaseModel | list):
        for child in value if isinstance(value, list) else vars(value).values():
            yield from pointers_in(child)
    elif isinstance(value, str) and "[" in value:
        yield value


def strict_schema(form: type[BaseModel]) -> dict[str, Any]:
    """The JSON Schema of an answer, as structured output needs it: every field is required, and no other allowed."""
    schema = form.model_json_schema()
    for definition in (schema, *schema.get("$defs", {}).values()):
        for field in definition["properties"].values():
            del field["default"]
            field.pop("title", None)
        definition.update(required=list(definition["properties"]), additionalProperties=False)
    return schema
