"""The catalogue is complete, and only its codes can be used."""

import re

import pytest
from pydantic import ValidationError

from agendaparse import AgendaParseWarning
from agendaparse.diagnostics import CATALOGUE, entry_for, explain
from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack, Diagnostic, Minutes

# The codes that users rely on.
REQUIRED = [
    "rag-summary-mismatch",
    "vote-count-mismatch",
    "ref-repaired",
    "status-from-wrong-column",
    "status-conflict",
    "page-range-mismatch",
    "minute-number-gap",
    "attendance-conflict",
    "struck-text-removed",
    "no-text-layer",
    "ocr-used",
    "page-unreadable",
    "unclaimed-text",
]


@pytest.mark.parametrize("code", REQUIRED)
def test_every_required_code_exists(code: str) -> None:
    assert code in CATALOGUE


@pytest.mark.parametrize("code", CATALOGUE)
def test_every_code_is_documented(code: str) -> None:
    entry = CATALOGUE[code]
    assert entry.code == code
    assert re.fullmatch(r"[a-z]+(-[a-z]+)+", code)
    assert entry.meaning.endswith(".")
    assert entry.remedy.endswith(".")
    text = explain(code)
    assert text.startswith(f"{code} ({entry.severity})\n")
    assert entry.meaning in text
    assert f"What to do: {entry.remedy}" in text


@pytest.mark.parametrize("code", CATALOGUE)
def test_severity_defaults_to_that_of_the_catalogue(code: str) -> None:
    found = Diagnostic(code=code, message="Something.")
    assert found.severity == CATALOGUE[code].severity
    assert found.explain() == explain(code)
    assert Diagnostic(code=code, severity="error", message="Something.").severity == "error"


def test_code_outside_the_catalogue_is_refused() -> None:
    with pytest.raises(ValidationError, match="not in the catalogue"):
        Diagnostic(code="hat-too-large", message="Something.")


def test_explain_names_the_nearest_codes() -> None:
    with pytest.raises(UsageError) as caught:
        explain("ref-repared")
    assert "ref-repaired" in caught.value.remedy


def test_explain_lists_all_codes_when_none_is_near() -> None:
    with pytest.raises(UsageError) as caught:
        entry_for("zzz")
    assert all(code in caught.value.remedy for code in CATALOGUE)


@pytest.mark.parametrize(("severities", "expected"), [([], False), (["info"], False), (["info", "warning"], True)])
def test_a_pack_without_a_quality_needs_review_if_it_has_a_warning(severities, expected):
    found = [Diagnostic(code="field-missing", severity=severity, message="No date.") for severity in severities]
    assert AgendaPack(source={"sha256": "0" * 64}, diagnostics=found).needs_review == expected


def test_minutes_without_their_pack_say_that_their_diagnostics_are_not_known():
    minutes = Minutes(items=[{"number": "7"}])
    with pytest.warns(AgendaParseWarning, match="in no pack"):
        assert minutes.diagnostics_for(7) == ()
    with pytest.raises(ValueError, match="no item 8"):
        minutes.diagnostics_for(8)
