"""One profile's words never reach another parse, through a cache or from another thread."""

import functools
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest

import agendaparse
from agendaparse.grammar import vocabulary
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from tests.profiles.local_wording import MINUTES
from tools.folders import FIXTURES
from tools.parsing import parse_document

LRU_CACHE = type(functools.lru_cache(len))
SAMPLES = (  # together they reach every function that any fixture reaches inside a cache
    "packs/glenardle-minute/minutes.pdf",
    "packs/calderholt-scrutiny-minutes/minutes-untagged.pdf",
    "packs/thornbeck-report/report-untagged.pdf",
    "packs/eastvale-kpi-boxes/report.pdf",
    "packs/marlbeck-committee/pack.pdf",
    "packs/bexcombe-monitoring/pack-untagged.pdf",
    "packs/tyburn-hill-agenda/agenda.pdf",
    "forms/texts/brackenshire-scrutiny.txt",
    "forms/meeting-page.html",
)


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


def plain_caches():
    """The functions of the loaded modules, and their methods, that are memoised with `lru_cache`."""
    modules = [module for name, module in sys.modules.items() if name.startswith("agendaparse.")]
    values = [value for module in modules for value in vars(module).values()]
    values += [method for value in values if isinstance(value, type) for method in vars(value).values()]
    values = [
        getattr(value, "__func__", value) if isinstance(value, classmethod | staticmethod) else value
        for value in values
    ]
    return {value for value in values if type(value) is LRU_CACHE and value.__module__.startswith("agendaparse")}


@pytest.mark.extended
def test_no_plain_cache_holds_a_result_that_depends_on_the_profile():
    """Parse with a vocabulary that records each `lru_cache` function during which it is consulted."""
    consulted_in = set()

    def record():
        frame = sys._getframe()
        while (frame := frame.f_back).f_code is not parse_document.__code__ and frame.f_code is not read.__code__:
            consulted_in.add(id(frame.f_code))

    class Spy:
        def __getattr__(self, name):
            record()
            return getattr(vocabulary.BUILT_IN, name)

        def __hash__(self):
            record()
            return 0

    for cache in plain_caches():
        cache.cache_clear()
    with vocabulary.using(Spy()):
        for source in (MINUTES, *(FIXTURES / name for name in SAMPLES)):
            parse_document(read(open_source(source), ocr=False))
    used = [cache for cache in plain_caches() if cache.cache_info().misses]
    assert len(used) > 10
    leaks = [f"{one.__module__}.{one.__name__}" for one in used if id(one.__wrapped__.__code__) in consulted_in]
    assert not leaks, f"use grammar.vocabulary.cached for {sorted(leaks)}"


@pytest.mark.extended
def test_a_parse_without_a_profile_does_not_load_the_model():
    code = f"import agendaparse, sys; agendaparse.parse({MINUTES!r}); print('agendaparse.profiles' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout == "False\n"
