"""`Action.basis` in frames and archives, and in results that were stored without it."""

import pytest

import agendaparse
from agendaparse.models import Action

PAPER = b"""Harnwell Parish Council
Minutes of the meeting held on 7 May 2030
Present: Cllrs Ann Ash (Chair) and Bo Elm

1. Pier
Cllr Elm will find a joiner.

Action: Clerk to order a chain.
"""


def test_older_json_has_a_cue():
    action = Action.model_validate_json('{"text": "Oil the gate"}')
    assert action.basis == "cue"


def test_a_frame_has_it():
    pytest.importorskip("pandas")
    pack = agendaparse.parse(PAPER)
    for frame in (pack.to_frame("actions", brief=False), pack.minutes[0].actions().to_frame(brief=False)):
        assert list(frame["basis"]) == ["cue", "narrative"]


def test_an_older_archive_has_a_cue():
    pa = pytest.importorskip("pyarrow")
    from agendaparse.archive.storage.migrations import upgrade

    stored = pa.table({"id": ["a"], "text": ["Oil the gate"]}, metadata={"schema_version": "2"})
    assert upgrade("actions", stored)["basis"].to_pylist() == ["cue"]
