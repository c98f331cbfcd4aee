"""One profile's words never reach another parse, through a cache or from another thread."""

from __future__ import annotations

import functools
import gc
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from types import FunctionType

import agendaparse
from agendaparse.api import assemble
from agendaparse.grammar import vocabulary
from agendaparse.readers import open_source, read
from tests.conftest import FIXTURES

MINUTES = b"""# Hazelmoor District Council

## Minutes of the Cabinet held on 4 March 2031

Roll of the day: Councillors Ann Ash, Bo Elm and Cy Fir

### 1. Allotments

ORDAINED that the rents be frozen.

### 2. Parks

ORDAINED that the gates be painted.
"""


def facts(profile, progress=None):
    [minutes] = agendaparse.parse(MINUTES, profile=profile, progress=progress).minutes
    return {one.status for one in minutes.attendance}, [one.kind for item in minutes.items for one in item.resolutions]


def profile_with(status, verb):
    return {"attendance": {status: ["Roll of the day"]}, "decisions": {verb: ["ordained"]}}


def test_a_profile_does_not_affect_later_parses():
    before = facts(None)
    assert facts(profile_with("absent", "recommended")) == ({"absent"}, ["recommended", "recommended"])
    assert facts(profile_with("virtual", "resolved")) == ({"virtual"}, ["resolved", "resolved"])
    assert facts(None) == before


def test_threads_have_their_own_profiles(monkeypatch):
    profiles = [profile_with("absent", "recommended"), profile_with("virtual", "resolved"), None]
    expected = [facts(one) for one in profiles]
    barrier = Barrier(len(profiles), timeout=60)

    def read_together(*args, **kwargs):
        barrier.wait()  # every profile is active now
        return read(*args, **kwargs)

    monkeypatch.setattr("agendaparse.api.read", read_together)
    with ThreadPoolExecutor(len(profiles)) as pool:
        assert list(pool.map(facts, profiles)) == expected


def test_no_plain_cache_holds_a_result_that_depends_on_the_profile():
    """Parse with a vocabulary that records each `lru_cache` function during which it is consulted."""
    papers = [path for path in sorted(FIXTURES.glob("packs/*/*")) if path.suffix in (".pdf", ".md", ".html")]
    others = [MINUTES, FIXTURES / "forms/meeting-page.html", FIXTURES / "forms/texts/brackenshire-scrutiny.txt"]
    for source in (papers[0], *others):
        agendaparse.parse(source, ocr=False)  # imports every reader and stage
    caches = [one for one in gc.get_objects() if type(one) is type(functools.lru_cache(len))]
    ours = [one for one in caches if (one.__module__ or "").startswith("agendaparse")]
    look_up = vocabulary.cached(1)(len).__code__
    aware = {one.__wrapped__ for one in gc.get_objects() if type(one) is FunctionType and one.__code__ is look_up}
    plain = [one for one in ours if one.__name__ != "by_vocabulary" and one.__wrapped__ not in aware]
    names = {one.__wrapped__.__code__: f"{one.__module__}.{one.__name__}" for one in plain}
    by_id = {id(code): name for code, name in names.items()}
    leaks = set()

    def record():
        frame = sys._getframe()
        while frame := frame.f_back:
            if id(frame.f_code) in by_id:
                leaks.add(by_id[id(frame.f_code)])

    class Spy:
        def __getattr__(self, name):
            record()
            return getattr(vocabulary.BUILT_IN, name)

        def __hash__(self):
            record()
            return 0

    for cache in plain:
        cache.cache_clear()
    with vocabulary.using(Spy()):
        for source in (*papers, *others):
            assemble(read(open_source(source), ocr=False))
    assert len(plain) > 10
    assert not leaks, f"use grammar.vocabulary.cached for {sorted(leaks)}"


def test_a_parse_without_a_profile_does_not_load_the_model():
    code = f"import agendaparse, sys; agendaparse.parse({MINUTES!r}); print('agendaparse.profiles' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout == "False\n"
