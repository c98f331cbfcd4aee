"""What a search matches, what it only comes near, and how both are shown."""

import json

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.cli.search import search
from agendaparse.errors import AgendaParseWarning
from tests.archive import small
from tests.cli.commands import run
from tests.exporters.full_text.papers import block

TEXTS = {
    "a": "Fly tipping rose beside the footbridge.",
    "b": "Cameras deter fly-tipping at the lay-by.",
    "c": "Flytipping blocked the foot bridges and a layby.",
    "d": "Parking is free in St Anne’s Walk.",
    "e": "The parks near St Annes Walk are up to date.",
    "f": "The children's buses were sold for £2,000.00.",
    "g": "A child may ride the bus under the Act of 2000.",
    "h": "The precept for 2031/32 is £2000, and the levies £12,000.50.",
    "i": "Case 31/0077/OUT on the A917 costs £2 million.",
    "j": "Case 30/0077/OUT has 31 flats on the island, at £2m.",
    "k": "IT is <b>slow</b> & \x1b[2J the defibrillator is flat.",
    "l": "Paint | 750 | land",
    "m": "Mr O’Dowd planted 2,000 trees in 2033/2034 | 2,000 shrubs | 3,100 in fees",
    "n": "The weir costs £7 Million, the lock £8 MILLION and a seat £320-460.",
    "o": "ZZ12 4QT gets £1,500,000, then £0.500m.",
    "p": "ZZ124QT gets £1½ million, then £500K from S106.",
    "q": "Section 106 gives £1.5-million.",
    "r": "A 1.5m wall takes £500 thousand from s.106.",
    "s": "Grants of 2.5m meet a 3m deficit.",
    "t": "KPIs cover GPs, MOUs and well-being.",
    "u": "One KPI covers each GP, MOU and wellbeing.",
    "v": "NHS news on gas and GPS was dealt with in good will.",
    "w": "This MP’s plot is land.",
}


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    section = m.Section(kind="other", first_page=1, last_page=1, blocks=tuple(map(block, TEXTS.values())))
    pack = m.AgendaPack(
        source=m.Source(name="notes.pdf", sha256="a" * 64),
        meeting=m.Meeting(council=small.ELMBURY, committee=small.CABINET, date="2030-06-04"),
        sections=(section,),
        diagnostics=(m.Diagnostic(code="no-text-layer", message="Page 2 is a scan."),),
    )
    store = open_store(tmp_path_factory.mktemp("words"), create=True)
    write_chunk(store, "c1", [small.store_pack(store, pack, "/notes.pdf"), {"id": "x", "status": "failed"}])
    with agendaparse.open_archive(store.url) as opened:
        yield opened


def keys(hits):
    return "".join(key for key, text in TEXTS.items() for hit in hits if hit.text == text)


MATCHES = {
    "abc": ["flytipping", "fly tipping", "fly-tipped", '"fly tipping"', "“flytipping”", "cameras OR footbridge"],
    "ac": ["footbridges", "foot bridge", "flytipping -camera", "flytipping NOT cameras", "flytipping (-camera)"],
    "bc": ["layby", "lay by", "flytipping (deter OR blocked)", '(deter OR "a layby") OR zebra', "layby (fly tipping)"],
    "de": ["park", "St Anne's Walk", "st annes walk", '"St. Anne’s Walk"'],
    "d": ['"parking"', 'walk "parking" OR zebra', "parki*"],
    "e": ['"park"', "park -parking", "uptodate"],
    "fg": ["child bus", "childrens buses", '"bus"'],
    "f": ["selling buses", "How many buses did they sell?"],
    "fh": ["£2,000", "£2000", "£ 2000.00"],
    "fghm": ["2000", "2,000"],
    "m": ["odowd", "O'Dowd", "o dowd", "2033/34", '"2000 trees"', "£3100", "why weren't trees planted"],
    "h": ["what is the precept for 2031/32", "WHAT IS THE PRECEPT", "2031-32", "2031/2032", '"levy"', "£12000.50"],
    "i": ["31/0077/OUT", "31/0077", "a 917"],
    "inpq": ["million"],
    "n": ["£7m", "£7 Million", "£8 million", "£320", "£460", "£320-460", "320-460"],
    "ij": ["£2m", "£2 million"],
    "k": ["flat IT", "it"],
    "l": ["£750"],
    "lw": ["what is land"],
    "": ["£12,000", "£2", "£31", "000", "20 00", '"precept is"', '"parked"', "layby -flytipping"],
}


@pytest.mark.parametrize(("words", "found"), [(words, found) for found, some in MATCHES.items() for words in some])
def test_matches(archive, words, found):
    hits = archive.search(words)
    assert keys(hits) == found
    assert all(hit.highlights and not hit.difference for hit in hits)
    assert all(hit.difference for hit in hits.near)


@pytest.mark.parametrize(
    ("words", "near", "difference"),
    [
        ("defibrullater", "k", 'has "defibrillator" for "defibrullater"'),
        ("percept zebra", "h", 'has "precept" for "percept"; lacks "zebra"'),
        ("flytipping cameras", "ac", 'lacks "cameras"'),
        ("flytipping cameras -rose", "c", 'lacks "cameras"'),
        ('"parking" cameras', "d", 'lacks "cameras"'),
        ("£2,000 cameras", "fh", 'lacks "cameras"'),
        ('"defibrullater"', "", None),
        ("case 31/0078/OUT", "", None),
    ],
)
def test_near_matches_say_how_they_differ(archive, words, near, difference):
    hits = archive.search(words).near
    assert keys(hits) == near
    assert all(hit.difference == difference for hit in hits)


def test_near_matches_keep_to_the_limit_and_the_filters(archive):
    assert [len(archive.search("flytipping cameras", limit=limit).near) for limit in (1, 2)] == [0, 1]
    with pytest.warns(AgendaParseWarning, match="No council"):
        assert not archive.search("percept", council="Ashwick").near
    assert not archive.search("percept", kind="minute").near


def test_a_program_gets_near_matches_only_if_it_asks(archive):
    command = ("search", archive.store.url, "percept")
    assert run(*command).stdout.startswith("Near matches")
    assert json.loads(run(*command, "-f", "json").stdout) == []
    assert json.loads(run(*command, "-f", "jsonl", "--near").stdout)["difference"] == 'has "precept" for "percept"'


def test_an_empty_result_says_what_was_searched_and_suggests_a_spelling(archive):
    messages = [run(command, archive.store.url, "the percept").stderr for command in ("search", "timeline")]
    for shown in (*messages, archive.search("the percept")._repr_html_()):
        assert "Searched 1 paper dated 2030-06-04. Files that failed: 1; with pages that have no text: 1." in shown
        assert "Did you mean: the precept" in shown
    assert archive.search("precept", since="2031-01-01").searched.papers == 0


def test_the_words_are_marked_and_the_text_stays_text(archive, monkeypatch, capsys):
    assert "&lt;b&gt;<mark>slow</mark>&lt;/b&gt; &amp;" in archive.search("slow")._repr_html_()
    assert "<mark>Fly tipping</mark>" in archive.search("flytipping")._repr_html_()
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    search(archive.store.url, ["slow"])
    assert "<b>\x1b[7mslow\x1b[0m</b> & \\u001b[2J" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("words", "found"),
    [
        ("flytipping -(rose OR deter)", "c"),
        ("park NOT (free)", "e"),
        ("flytipping -(layby blocked)", "ab"),
        ("weir OR (the layby cameras)", "bn"),
        ("(sold bus) OR (walk (free OR zebra)) OR ()", "df"),
        ("weir OR (layby -cameras)", "cn"),
        (" OR ".join(f"(zebra{n} yak{n})" for n in range(5)) + " OR (cameras deter)", "b"),
        ("(" * 400 + "weir" + ")" * 400 + " OR paint", "ln"),
        ("wei* OR " + " OR ".join(f"z{letter}*" for letter in "abcdefghijk"), "n"),
    ],
    ids=lambda text: text[:30],
)
def test_brackets_and_long_lists_of_alternatives(archive, words, found):
    assert keys(archive.search(words)) == found


@pytest.mark.parametrize(
    ("found", "spellings"),
    [
        ("opq", ["£1,500,000", "£1.5m", "£1500k", "£1.5 million", "£1½ million", "£1.5-million", "1,500,000"]),
        ("opr", ["£500,000", "£500k", "£0.5m", "£500 thousand", "500k"]),
        ("s", ["£2.5m", "£2,500,000", "£3m"]),
        ("op", ["ZZ12 4QT", "zz124qt"]),
        ("pqr", ["section 106", "S106", "s.106", '"section 106"']),
        ("", ["£1,500,001", "£50k", "section 10"]),
    ],
)
def test_a_sum_or_reference_is_found_in_any_spelling(archive, found, spellings):
    assert {words: keys(archive.search(words)) for words in spellings} == dict.fromkeys(spellings, found)


def test_a_prefix_with_many_completions_finds_them_all(archive, monkeypatch):
    monkeypatch.setattr("agendaparse.archive.query.search.terms.MAX_COMPLETIONS", 0)
    assert [keys(archive.search(words)) for words in ("parki*", "par*", "sol*")] == ["d", "de", "f"]


def test_a_search_that_would_take_too_long_is_refused(archive, monkeypatch):
    monkeypatch.setattr("agendaparse.archive.query.search.terms.MAX_POSTINGS", 5)
    assert len(archive.search("the")) > 5
    for words in (f'"{"the " * 50}"', "a* b* c* d* e* f* g* h* i* l* p* s* t* w*"):
        with pytest.raises(agendaparse.UsageError, match="common words"):
            archive.search(words)


def test_a_search_may_have_many_alternatives_in_brackets(archive):
    alternatives = " OR ".join(f"(zebra{n} yak{n})" for n in range(9))
    assert len(archive.search(f"{alternatives} OR b*")) == len(archive.search("b*")) > 0


@pytest.mark.parametrize(
    ("queries", "found"),
    [
        (["KPI", "KPIs", "kpis", "KPIS", '"KPI"', "GP", "MOU", "mous"], "tu"),
        (["gps", "gp*", "GPs"], "tuv"),
        (["GPS"], "tv"),
        (['"KPIs"', '"cover gps"'], "t"),
        (["MP", "mps", "mps*"], "w"),
        (["NH", "GA", "THI", "new", "sts"], ""),
    ],
)
def test_an_abbreviation_matches_its_plural_and_no_other_word(archive, queries, found):
    assert {words: keys(archive.search(words)) for words in queries} == dict.fromkeys(queries, found)


@pytest.mark.parametrize("words", ["MPs", '"local MPs"', "MP's", "MPs*"])
def test_a_plural_abbreviation_is_found_in_capitals(words):
    assert len(agendaparse.parse_text("LETTERS TO LOCAL MPS").search(words)) == 1


def test_only_a_long_stop_word_can_be_part_of_a_compound(archive):
    expected = {"wellbeing": "tu", "well-being": "tu", "well being": "tu", "goodwill": "v", "island": "j", "within": ""}
    assert {words: keys(archive.search(words)) for words in expected} == expected


@pytest.mark.filterwarnings("error")
def test_a_frame_has_every_match_unless_a_limit_is_given():
    pack = agendaparse.parse_text("\n\n".join(f"The dredger worked in week {week}." for week in range(25)))
    assert len(pack.search("dredger").to_frame()) == 25
    assert len(pack.search("dredger", limit=None).by_item.to_frame()) == 1
    assert len(pack.search("dredger", limit=None).to_frame()) == 25
    assert len(pack.search("dredger")[:5].to_frame()) == 5
    for limit in (1, 20):
        hits = pack.search("dredger", limit=limit)
        assert (len(hits.to_frame()), len(hits.by_item.to_frame()), hits.more) == (limit, 1, 25 - limit)


def test_an_archive_can_be_searched_without_a_limit(archive):
    assert keys(archive.search("flytipping", limit=None)) == "abc"


@pytest.mark.parametrize("printed", ["EBC/31/00750/FUL", "EBC/31/00<br>750/FUL", "EBC/3<br>1/007<br>50/FUL"])
def test_the_reference_of_an_application_is_found_once_even_if_it_is_wrapped(printed):
    pack = agendaparse.parse_text(
        "# Minutes of the Pier Committee held on 7 May 2031\n\nPresent: Cllrs Ash and Elm\n\n## 1. Planning\n\n"
        f"| Reference | Site | Proposal |\n| --- | --- | --- |\n| {printed} | 2 Weir Road | New porch |\n"
    )
    assert [hit.item_title for hit in pack.search("EBC/31/00750/FUL")] == ["Planning"]
