"""Each of 300 damaged packs is either refused with a remedy or parsed with diagnostics."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from random import Random

import pytest

import agendaparse
from agendaparse import AgendaPack, AgendaParseError
from tests.robustness.damage import damaged
from tests.support.corpus import fixture_pdfs

pytestmark = pytest.mark.extended

PACK_COUNT, GROUPS = 300, 30
MAX_BYTES = 90_000  # bytes; larger packs are too slow to use as originals
TIMEOUT_SECONDS = 600  # a guard against hangs; an undamaged pack takes under a second


@cache
def originals() -> list[tuple[str, bytes]]:
    """The packs to be damaged."""
    found = [path for path in fixture_pdfs() if path.stat().st_size < MAX_BYTES]
    return [(f"{path.parent.name}/{path.name}", path.read_bytes()) for path in found]


@contextmanager
def time_limit(what: str) -> Iterator[None]:
    """Fail if the body hangs."""

    def on_alarm(*_: object) -> None:
        raise AssertionError(f"{what} took more than {TIMEOUT_SECONDS} seconds")

    before = signal.signal(signal.SIGALRM, on_alarm)
    signal.alarm(TIMEOUT_SECONDS)
    try:
        yield
    finally:
        signal.alarm(0)
        signal.signal(signal.SIGALRM, before)


def outcome(pdf: bytes) -> AgendaPack | AgendaParseError:
    """Return the pack, or the error that refuses it."""
    try:
        return agendaparse.parse(pdf, ocr=False)
    except AgendaParseError as error:
        return error


@pytest.mark.sample(every=10)
@pytest.mark.skipif(not hasattr(signal, "SIGALRM"), reason="no alarm on this system")
@pytest.mark.parametrize("offset", range(GROUPS))
def test_a_damaged_pack_is_refused_or_read(offset: int) -> None:
    for seed in range(offset, PACK_COUNT, GROUPS):
        name, pdf = originals()[seed % len(originals())]
        which = f"pack {seed} of {name}"
        with time_limit(which):
            found = outcome(damaged(pdf, Random(seed)))
        if isinstance(found, AgendaParseError):
            assert found.remedy, which
            continue
        assert found.sections, which
        assert not [one.message for one in found.diagnostics if one.code == "extractor-failed"], which
        assert AgendaPack.model_validate_json(found.to_json()) == found, which
