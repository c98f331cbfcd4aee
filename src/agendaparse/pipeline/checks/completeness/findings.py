"""The diagnostics that several checks report, worded in one place."""

from collections.abc import Iterable, Iterator, Mapping

from agendaparse.diagnostics import Severity
from agendaparse.diagnostics.entry import DiagnosticPart
from agendaparse.grammar.capitals import upper_first
from agendaparse.models import Diagnostic, Evidence, MinuteItem
from agendaparse.models.prose import minute_name

QUOTED_CHARS = 60


def quoted(text: str) -> str:
    """The start of a text in quotation marks."""
    line = " ".join(text[: 2 * QUOTED_CHARS].split())
    return f"“{line}”" if len(line) <= QUOTED_CHARS else f"“{line[:QUOTED_CHARS]}…”"


def about(part: DiagnosticPart, *results: Iterable[Diagnostic]) -> list[Diagnostic]:
    """The results of some checks of a part, with that `part` where they name none."""
    return [found.model_copy(update={"part": found.part or part}) for result in results for found in result]


def missing_fields(
    record: str, values: Mapping[str, object], where: Evidence, severity: Severity = "warning"
) -> Iterator[Diagnostic]:
    """Report `field-missing` for the values that are empty or false."""
    if names := [name for name, value in values.items() if not value]:
        message = f"Not found in the {record}: {', '.join(names)}."
        counts = {"fields": len(names)}
        yield Diagnostic(code="field-missing", severity=severity, message=message, where=where[:1], counts=counts)


def lost_fields(record: str, printed: Mapping[str, str | None], where: Evidence) -> Iterator[Diagnostic]:
    """Report `field-missing` for each empty field that is given with the line that appears to print it."""
    for name, line in printed.items():
        if line:
            message = f"Not found in the {record}: {name}. The paper prints {quoted(line)}."
            yield Diagnostic(code="field-missing", message=message, where=where[:1], counts={"fields": 1})


def implausible(field: str, value: str, why: str, where: Evidence, severity: Severity = "warning") -> Diagnostic:
    """A `value-implausible` diagnostic. `why` continues the sentence: "is too long"."""
    message = f"The {field} {quoted(value)} {why}."
    return Diagnostic(code="value-implausible", severity=severity, message=message, where=where[:1])


def cut_short(field: str, value: str, where: Evidence) -> Diagnostic:
    """A `value-implausible` diagnostic that quotes the end of a value, which is where the fault shows."""
    ending = value if len(value) <= QUOTED_CHARS else f"…{value[-QUOTED_CHARS:].split(' ', 1)[-1]}"
    message = f"The {field} “{ending}” appears to be cut short."
    return Diagnostic(code="value-implausible", message=message, where=where[:1])


def unclaimed(code: str, item: MinuteItem, what: str, cues: int, found: int, where: Evidence = ()) -> Diagnostic:
    """A diagnostic for a minute that has more cues for something than records of it. It cites `where`, or the item."""
    message = f"{upper_first(minute_name(item))} seems to mention {what}, which was not extracted."
    return Diagnostic(code=code, message=message, where=where or item.where, counts={"cues": cues, "found": found})
