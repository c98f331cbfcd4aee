"""Answers that were stored when the file was split or laid out differently."""

import pytest

import agendaparse
from agendaparse.model_reader import requests
from agendaparse.model_reader.pointers import anchor, locate
from agendaparse.model_reader.text import NumberedEntry, NumberedText
from agendaparse.pipeline import split
from tests.model_reader.samples import (
    MINUTES,
    MINUTES_ANSWER,
    UNFAMILIAR,
    UNFAMILIAR_ANSWER,
    Scripted,
    codes,
    parse,
    records,
)
from tests.readers.pdf.build import text
from tests.readers.small_pdf import make_pdf
from tests.split import joining
from tests.versions import saved_work

pytestmark = pytest.mark.extended

LINES = [line.lstrip("# ").replace("£", "") for line in UNFAMILIAR.splitlines() if line]
PDF = make_pdf(
    *(
        "".join(text(line, x=20, y=600 - 40 * at) for at, line in enumerate(page)).encode()
        for page in (LINES[:5], LINES[5:7], LINES[7:])
    )
)
TOPICS = range(4, 40)
FILLER = "The Clerk spoke about the hedge at some length. " * 20
LONG = UNFAMILIAR + "".join(f"\n## {n}. Topic {n}\n\n{FILLER}\n\nUpshot: plan {n} is adopted.\n" for n in TOPICS)


def rename(folder, old, new):
    (path,) = folder.glob(f"*-{old}.stored.json")
    path.rename(path.with_name(path.name.replace(old, new)))


@pytest.mark.parametrize(
    ("pages", "is_used", "is_outdated"),
    [("p1-5", True, False), ("p1-2", True, True), ("p1-1", False, True), ("p4-6", False, True)],
)
def test_an_answer_for_other_pages(tmp_path, pages, is_used, is_outdated):
    first = agendaparse.parse(PDF, model=Scripted(UNFAMILIAR_ANSWER), answers=tmp_path)
    rename(tmp_path, "p1-3", pages)
    pack = agendaparse.parse(PDF, answers=tmp_path)
    assert records(first) != records(agendaparse.parse(PDF))
    assert records(pack) == records(first if is_used else agendaparse.parse(PDF))
    assert ("model-outdated" in pack.quality.reasons) == is_outdated


def test_a_named_model_is_asked_about_the_new_pages(tmp_path):
    model = Scripted(UNFAMILIAR_ANSWER)
    first = agendaparse.parse(PDF, model=model, answers=tmp_path)
    rename(tmp_path, "p1-3", "p1-2")
    assert (agendaparse.parse(PDF, model=model, answers=tmp_path), len(model.requests)) == (first, 2)


def test_without_pages_an_answer_follows_its_paper(tmp_path):
    """The second set of minutes has every quote of the first, among other words."""
    minutes = MINUTES.replace("Town Council\n\n## Minutes of the", "Town Council\n\n# Minutes of a meeting of the")
    other = minutes.replace("Fir\n", "Fir as well\n").replace("RESOLVED", "After tea it was RESOLVED")
    other = other.replace("Councillor Elm", "Then Councillor Elm").replace("The motion", "At last the motion")
    paper = f"{minutes}\n{other.replace('2031', '2032')}".encode()
    first = agendaparse.parse(paper, form="markdown", model=Scripted("", paper1=MINUTES_ANSWER), answers=tmp_path)
    rename(tmp_path, "paper1", "paper2")
    pack = agendaparse.parse(paper, form="markdown", answers=tmp_path)
    assert [bool(one.model) for one in pack.sections] == [True, False]
    assert records(pack) == records(first)


def long_model(request):
    shown = [n for n in TOPICS if f"Topic {n}\n" in request.text and f"plan {n} is" in request.text]
    cue = "@Upshot^plan {} is"
    items = [
        {"title": f"@Topic {n}^Topic {n}\n", "resolutions": [{"cue": cue.format(n), "text": f"@plan {n} is adopted."}]}
        for n in shown
    ]
    assert ("later part" in request.prompt) != request.key.endswith("part1")
    return Scripted({"kind": "minutes", "items": items})(request)


@pytest.mark.sample(every=4)
@pytest.mark.parametrize(("then", "now"), [(3_000, 1_900), (1_900, 3_000), (3_000, 9_000), (2_400, 3_500)])
def test_windows_that_have_moved(tmp_path, monkeypatch, then, now):
    monkeypatch.setattr(requests, "PAGE_CHARS", then)
    first = parse(LONG, long_model, tmp_path)
    assert len(first.minutes[0].decisions()) == len(TOPICS)
    monkeypatch.setattr(requests, "PAGE_CHARS", now)
    assert records(agendaparse.parse(LONG.encode(), form="markdown", answers=tmp_path)) == records(first)


def test_an_incomplete_set_is_not_used(tmp_path, monkeypatch):
    monkeypatch.setattr(requests, "PAGE_CHARS", 1_900)
    assert parse(LONG, long_model, tmp_path, max_requests=2, concurrent_requests=1).sections[0].model is None
    assert len(list(tmp_path.iterdir())) == 2


def test_a_quote_from_another_page_is_not_found_in_this_paper():
    asked = NumberedText([NumberedEntry(1, "Moved by Ash", 1), NumberedEntry(2, "Moved by Ash", 2)])
    selectors = {pointer: anchor(pointer, asked) for pointer in ("[1] Ash", "[2] Ash")}
    found = locate(selectors, NumberedText(asked.entries[:1]), range(1, 2))
    assert [span and span.text for span in found.values()] == ["Ash", None]


def test_stored_starts_are_used_although_they_would_not_be_asked_for(tmp_path, monkeypatch):
    starts = [
        {"page": 1, "kind": "minutes", "first_words": "@Elmbury"},
        {"page": 3, "kind": "appendix", "first_words": "@The bandstand"},
    ]
    with monkeypatch.context() as patch:
        patch.setattr("agendaparse.pipeline.model._needs_starts", lambda rules: True)
        agendaparse.parse(PDF, model=Scripted("{}", starts={"papers": starts}), answers=tmp_path)
    assert [one.first_page for one in agendaparse.parse(PDF, answers=tmp_path).sections] == [1, 3]


def parse_under_two_splits(folder, monkeypatch, *, is_joined_first):
    """Store answers and use them, with the rules missing the second of two reports in one of the parses."""
    titles = ["Harbour Dues", "Lifebelt Survey"]
    paper = joining.markdown(joining.front(*titles), *(saved_work.report(title, "labelled") for title in titles))
    find_starts = split.initial_starts
    for model, is_joined in ((saved_work.model, is_joined_first), (None, not is_joined_first)):
        with monkeypatch.context() as patch:
            if is_joined:
                patch.setattr(split, "initial_starts", lambda *given: find_starts(*given)[:-1])
                patch.setattr(split, "with_listed_starts", lambda _layout, starts, _agenda: starts)
            pack = agendaparse.parse(paper, model=model, answers=folder)
        assert len(pack.sections) == (2 if is_joined else 3)
    return pack


def test_a_start_that_the_model_never_saw_is_kept(tmp_path, monkeypatch):
    pack = parse_under_two_splits(tmp_path, monkeypatch, is_joined_first=True)
    assert [bool(paper.model and "start" in paper.model.parts) for paper in pack.sections] == [True, True, False]
    assert "model-outdated" not in codes(pack)


def test_the_start_and_answer_of_a_paper_that_is_now_joined_are_reported(tmp_path, monkeypatch):
    pack = parse_under_two_splits(tmp_path, monkeypatch, is_joined_first=False)
    assert codes(pack).count("model-outdated") == 2


def test_a_damaged_answer_is_reported(tmp_path):
    parse(UNFAMILIAR, UNFAMILIAR_ANSWER, tmp_path)
    next(tmp_path.iterdir()).write_text("{")
    assert codes(agendaparse.parse(UNFAMILIAR.encode(), form="markdown", answers=tmp_path)) == ["model-failed"]
