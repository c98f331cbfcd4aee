"""Whether the lettered points under an item are sub-items or its description."""

from agendaparse import parse_text


def sub_items_of(*points):
    lines = ["Agenda", "1. Apologies", "2. Harbour", *points, "3. Finance"]
    agenda = parse_text("\n\n".join(lines)).agenda
    assert [item.title for item in agenda if item.level == 0] == ["Apologies", "Harbour", "Finance"]
    return [item.number for item in agenda if item.level > 0]


def test_a_single_point_is_a_sub_item_if_the_item_has_no_other_text():
    assert sub_items_of("a. Mooring fees") == ["a"]
    assert sub_items_of("The Clerk will report.", "a. Mooring fees") == []


def test_short_points_with_full_stops_are_sub_items():
    assert sub_items_of("a. Mooring fees.", "b. New buoys.") == ["a", "b"]


def test_points_are_clauses_if_half_of_them_continue_a_sentence():
    assert sub_items_of("(a) Moorings", "(b) any other matters") == []
    assert sub_items_of("(a) Moorings", "(b) Buoys", "(c) any other matters") == ["a", "b", "c"]
