"""What a good answer adds to the rules' result."""

from copy import deepcopy

import pytest

import agendaparse
from tests.model_reader.samples import (
    MINUTES,
    MINUTES_ANSWER,
    UNFAMILIAR,
    UNFAMILIAR_ANSWER,
    Scripted,
    codes,
    parse,
)
from tests.readers.pdf.build import text
from tests.readers.small_pdf import make_pdf


def test_unfamiliar_wording_is_read(tmp_path):
    pack = parse(UNFAMILIAR, UNFAMILIAR_ANSWER, tmp_path)
    (minutes,) = pack.minutes
    assert [(one.person.name, one.status) for one in minutes.attendance] == [
        ("Ann Ash", "present"), ("Bo Elm", "present"), ("Cy Fir", "present"), ("Di Oak", "absent"),
    ]  # fmt: skip
    (motion,) = minutes.item(2).motions
    assert (motion.proposer.name, motion.seconder.name, motion.outcome) == ("Bo Elm", "Cy Fir", "carried")
    assert (motion.vote.ayes.count, motion.vote.noes.count) == (2, 1)
    (resolution,) = minutes.item(3).resolutions
    assert resolution.text == "(a) the bandstand is painted; (b) the roof is mended."
    assert [clause.label for clause in resolution.clauses] == ["a", "b"]
    assert minutes.item(2).paragraphs[0].text.startswith("Bo Elm floated")
    assert pack.sections[0].model == agendaparse.ModelUse(name="Scripted", parts=("attendance", "items"))
    assert agendaparse.AgendaPack.from_json(pack.to_json()) == pack


def test_bullets_are_clauses(tmp_path):
    answer = deepcopy(UNFAMILIAR_ANSWER)
    answer["items"][-1]["resolutions"][0]["text"] = "@the bandstand is ... @roof is mended."
    paper = UNFAMILIAR.replace("(a) ", "- ").replace("(b) ", "- ")
    (resolution,) = parse(paper, answer, tmp_path).minutes[0].item(3).resolutions
    clauses = [(clause.label, clause.text) for clause in resolution.clauses]
    assert clauses == [("•", "the bandstand is painted;"), ("•", "the roof is mended.")]


def test_readers_that_agree_report_nothing(tmp_path):
    pack = parse(MINUTES, MINUTES_ANSWER, tmp_path)
    assert codes(pack) == []
    assert pack.minutes[0].attendance[0].role == "chair"
    assert pack.minutes[0].item(2).motions[0].proposer.office == "Councillor"


def test_printed_words_overrule_the_model(tmp_path):
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][1]["motions"][0]["outcome"] = "lost"
    answer["attendance"][1]["status"] = "present"
    pack = parse(MINUTES, answer, tmp_path)
    assert pack.minutes[0].item(2).motions[0].outcome == "carried"
    assert pack.minutes[0].attendance[3].status == "apologies"
    assert codes(pack) == ["model-contradicted"] * 2
    assert pack.quality.needs_review


def test_a_disagreement_gives_both_values(tmp_path):
    answer = deepcopy(MINUTES_ANSWER)
    answer["attendance"][0]["people"].append(answer["attendance"].pop()["people"][0])
    answer["items"][1]["motions"][0]["noes"] = {"count": ""}
    found = [
        (one.severity, one.message) for one in parse(MINUTES, answer, tmp_path).diagnostics if "disagrees" in one.code
    ]
    assert found == [
        ("warning", "The status of Di Oak: the model reads present, and the rules read apologies."),
        ("info", "The votes against in minute 2: the model reads none, and the rules read 1."),
    ]


@pytest.mark.parametrize(("stated", "council"), [({}, "Elmbury Town Council"), ({"council": ""}, None)])
def test_an_empty_field_differs_from_silence(tmp_path, stated, council):
    answer = {name: value for name, value in MINUTES_ANSWER.items() if name != "council"} | stated
    assert parse(MINUTES, answer, tmp_path).minutes[0].council == council


def test_another_kind_drops_the_records_of_the_first(tmp_path):
    paper = "# Parks Committee\n\n# Agenda\n\n4 March 2031 at 7 pm\n\n1. Rents\n\n2. Pier\n\n3. Hall\n\nThere: Ann Ash"
    people = {"status": "present", "status_words": "@There", "people": [{"name": "@Ann Ash"}]}
    items = [{"title": f"@{title}"} for title in ("Rents", "Pier", "Hall")]
    assert agendaparse.parse(paper.encode(), form="markdown").agenda
    pack = parse(paper, {"kind": "minutes", "attendance": [people], "items": items}, tmp_path)
    assert (pack.meeting, pack.agenda, [one.kind for one in pack.sections]) == (None, (), ["minutes"])
    assert [item.title for item in pack.minutes[0].items] == ["Rents", "Pier", "Hall"]
    assert "kind" in pack.sections[0].model.parts


@pytest.mark.extended
def test_long_minutes_go_in_overlapping_windows(tmp_path):
    filler = "The Clerk spoke about the hedge at some length. " * 20
    body = "".join(f"## {n}. Topic {n}\n\n{filler}\n\nUpshot: plan {n} is adopted.\n\n" for n in range(4, 60))

    def model(request):
        shown = [n for n in range(4, 60) if f"plan {n} is" in request.text]
        items = [
            {
                "title": f"@Topic {n}^. Topic {n}\n" if f"Topic {n}\n" in request.text else None,
                "resolutions": [{"cue": f"@Upshot^plan {n} is", "text": f"@plan {n} is adopted."}],
            }
            for n in shown
        ]
        first = UNFAMILIAR_ANSWER["items"] if request.key.endswith("part1") else []
        windows.append(shown)
        return Scripted({"kind": "minutes", "items": [*first, *items]})(request)

    windows = []
    items = parse(f"{UNFAMILIAR}\n{body}", model, tmp_path, concurrent_requests=1).minutes[0].items
    assert len(windows) == 3
    assert set(windows[0]) & set(windows[1])
    found = [(item.title, [one.text for one in item.resolutions]) for item in items[3:]]
    assert found == [(f"Topic {n}", [f"plan {n} is adopted."]) for n in range(4, 60)]


def test_a_pack_without_stamps_is_split_and_cited(tmp_path):
    def page(*lines):
        return " ".join(text(line, y=700 - 40 * index) for index, line in enumerate(lines)).encode()

    prose = [page(f"The hedge on plot {letter} has grown since the spring.") for letter in "ABCDEFG"]
    pdf = make_pdf(page("Hedges"), *prose, page("The pier", "We would like to let the pier.", "Ask Ann Ash"))
    starts = [
        {"page": 1, "kind": "other", "first_words": "@Hedges"},
        {"page": 9, "kind": "report", "first_words": "@The pier"},
    ]
    report = {
        "kind": "report",
        "title": "@The pier",
        "recommendations": ["@let the pier."],
        "contacts": [{"name": "@Ann Ash"}],
    }
    pack = agendaparse.parse(pdf, model=Scripted(report, starts={"papers": starts}), answers=tmp_path)
    assert [(one.kind, one.first_page, one.model.parts[0]) for one in pack.sections] == [
        ("other", 1, "start"), ("report", 9, "start"),
    ]  # fmt: skip
    (recommendation,) = pack.reports[0].recommendations
    assert (pack.reports[0].title, recommendation.text) == ("The pier", "let the pier.")
    (contact,) = pack.reports[0].contact_officers
    assert recommendation.where[0].page == contact.where[0].page == 9
    assert recommendation.where[0].bbox[3] < contact.where[0].bbox[1]


@pytest.mark.parametrize(
    "page",
    [
        "7.\nPier PDF 9 KB\nMinutes:\nIt was let.",
        "<table id=mgItemTable><tr><td>7.<td><p>Pier<p>Minutes:<p>It was let.</table>",
    ],
    ids=["pasted", "saved"],
)
def test_the_starts_of_a_meeting_page_are_not_asked_for(tmp_path, page):
    model = Scripted("{}")
    assert len(agendaparse.parse(page.encode(), model=model, answers=tmp_path).sections) == 2
    assert not any(request.key.endswith("starts") for request in model.requests)


def test_only_flagged_papers_are_asked_about(tmp_path):
    model = Scripted(UNFAMILIAR_ANSWER)
    assert parse(MINUTES, model, tmp_path, model_for="flagged").sections[0].model is None
    assert (
        parse(UNFAMILIAR.replace("4 March 2031", "a Tuesday"), model, tmp_path, model_for="flagged").sections[0].model
    )
    assert len(model.requests) == 1


def test_parts_have_the_values_of_a_full_parse(tmp_path):
    pack = parse(UNFAMILIAR, UNFAMILIAR_ANSWER, tmp_path, parts=["minutes"])
    assert (pack.minutes, pack.sections) == (parse(UNFAMILIAR, UNFAMILIAR_ANSWER, tmp_path).minutes, ())


def test_a_shorter_outline_that_spans_the_paper_is_taken(tmp_path):
    """The rules take the actions for items, so the right answer has under half as many."""
    topics = ("Rents", "Pier", "Hall")
    actions = iter(range(1, 10))
    body = "".join(
        f"{topic} came next.\n\n"
        + "".join(f"## {next(actions)}. Write to {who}\n\nSoon.\n\n" for who in ("Al", "Bo", "Cy"))
        for topic in topics
    )
    paper = MINUTES.partition("## 1.")[0] + body
    answer = {"kind": "minutes", "items": [{"title": f"@{topic}"} for topic in topics]}
    assert len(agendaparse.parse(paper.encode(), form="markdown").minutes[0].items) == 9
    assert tuple(item.title for item in parse(paper, answer, tmp_path).minutes[0].items) == topics


@pytest.mark.parametrize(
    "answered",
    [
        {},
        {"actions": []},
        {"actions": [{"text": "@Cy Fir will buy the paint.", "owner": "@Cy Fir^Cy Fir will"}]},
        {"actions": [{"text": "@buy the paint"}]},
        {"title": "@bandstand"},
    ],
)
def test_a_task_in_a_sentence_is_kept_once_whatever_the_answer_says(answered, tmp_path):
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][2] |= answered
    pack = parse(f"{MINUTES}\nIt is bare. Cy Fir will buy the paint.\n", answer, tmp_path)
    assert "items" in pack.sections[0].model.parts
    assert [(action.minute_number, action.owner, action.basis) for action in pack.minutes[0].actions()] == [
        ("3", "Cy Fir", "narrative")
    ]


def test_an_answer_that_quotes_more_than_the_sentence_replaces_its_task(tmp_path):
    paragraph = "It is bare. Cy Fir will buy the paint."
    answer = deepcopy(MINUTES_ANSWER)
    answer["items"][2]["actions"] = [{"text": f"@{paragraph}"}]
    pack = parse(f"{MINUTES}\n{paragraph}\n", answer, tmp_path)
    assert [action.text for action in pack.minutes[0].actions()] == [paragraph]


REPORT = "Report to: Cabinet\n\nDate: 4 March 2031\n\nSubject: The pier\n\n## Recommendation\n\nThat the pier be let.\n"


@pytest.mark.parametrize(
    ("paper", "is_flagged", "is_sent"),
    [(MINUTES, False, True), (REPORT, False, False), (REPORT.removesuffix("That the pier be let.\n"), True, True)],
    ids=["minutes", "report", "flagged report"],
)
def test_minutes_and_flagged_papers_are_asked_about(tmp_path, paper, is_flagged, is_sent):
    assert agendaparse.parse(paper.encode(), form="markdown").quality.needs_review == is_flagged
    model = Scripted("{}")
    parse(paper, model, tmp_path, model_for="minutes")
    assert len(model.requests) == is_sent
