"""The frames of a pack and of its lists give each person one name."""

import pickle

import pytest

from agendaparse import parse_text

pytestmark = pytest.mark.needs("pandas")

TEXT = """Harnwell Town Council
Minutes of the Harbour Committee held on 7 May 2030
Present: Cllrs Ann Ash, Bo Elm, Di Elm and Cy Oak
1. Pier
Cllr Ash moved, seconded by Cllr Elm, that the pier be let. This was carried."""


def movers(motions):
    return motions.to_frame(brief=False)[["proposer", "proposer_raw", "seconder"]].iloc[0].tolist()


def test_a_list_has_the_one_name_without_its_pack_unless_it_is_uncertain():
    motions = parse_text(TEXT).minutes[0].items[0].motions
    assert movers(motions) == movers(pickle.loads(pickle.dumps(motions))) == ["Ann Ash", "Ash", "Elm"]
    assert motions[0].proposer.name == "Ash"


def test_a_record_holds_no_other_surname():
    assert b"Oak" not in pickle.dumps(parse_text(TEXT).minutes[0].items[0].motions)


def test_a_copy_forgets_a_removed_name_and_leaves_the_original_alone():
    pack = parse_text(TEXT)
    minutes = pack.minutes[0].model_copy(update={"attendance": ()})
    for edited in (minutes, pack.model_copy(update={"minutes": (minutes,)}).minutes[0]):
        assert movers(edited.items[0].motions)[0] == "Ash"
        assert b"Ann" not in pickle.dumps(edited.items[0].motions)
    assert b"Ann" not in pickle.dumps(pack.minutes[0].items[0].motions[0].model_copy(update={"proposer": None}))
    assert pack.to_frame("motions").proposer.tolist() == ["Ann Ash"]


REPORT = """Report to: Cabinet
Date: 4 June 2030
Title: Harbour Fees
Report of: Director of Place
Contact Officer: Ann Ash, ann.ash@harnwell.gov.uk

1. Purpose
1.1 Harnwell District Council lets forty berths in the harbour.

2. Recommendations
2.1 That the fees rise."""


def test_a_list_has_the_council_that_only_the_text_of_its_pack_implies():
    pack = parse_text(REPORT)
    reports = pickle.loads(pickle.dumps(pack.reports))
    assert reports[0].council is None
    for frame in (pack.to_frame("reports"), reports.to_frame(), reports[0].recommendations.to_frame()):
        assert frame.council.tolist() == ["Harnwell District Council"]


def test_a_council_that_is_only_mentioned_is_not_that_of_a_list():
    assert parse_text(REPORT.replace("harnwell.gov.uk", "example.org")).reports.to_frame().council.isna().all()


def test_frames_without_a_table_give_a_body_the_name_that_tables_do():
    pack = parse_text(
        "HARNWELL TOWN COUNCIL\nPier & Quay Committee\nA meeting will be held on 7 May 2030 at 7pm\n"
        "AGENDA\n1. Apologies for absence\n2. Declarations of interest\n3. Pier"
    )
    assert "&" in pack.meeting.committee
    for frame in (pack.to_frame("agenda"), pack.to_frame("meeting"), pack.chunks().to_frame()):
        assert set(frame.council + ", " + frame.committee) == {"Harnwell Town Council, Pier and Quay Committee"}


def test_an_empty_list_has_no_more_ids_than_a_full_one():
    motions = parse_text(TEXT).minutes[0].items[0].motions
    assert list(motions[:0].to_frame(brief=False)) == list(motions.to_frame(brief=False))
