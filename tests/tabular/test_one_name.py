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
