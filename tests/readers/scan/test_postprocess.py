import pytest

from agendaparse.readers.scan.postprocess import correct_words
from agendaparse.readers.scan.words import Word
from tests.readers.scan.draw import word


def line(*texts: str, y: float = 100, number: int = 1, confidence: float = 95) -> list[Word]:
    words, x = [], 0.0
    for text in texts:
        words.append(word(text, x, y=y, line=number, confidence=confidence))
        x = words[-1].x1 + 10
    return words


def texts(words: list[Word]) -> list[str]:
    return [w.text for w in words]


@pytest.mark.parametrize(
    ("recognised", "expected"),
    [
        (("1*", "July", "2031"), ["1st", "July", "2031"]),
        (('30"', "Sept"), ["30th", "Sept"]),
        (("22°", "May"), ["22nd", "May"]),
        (("12’", "June"), ["12th", "June"]),
        (("45*", "July"), ["45*", "July"]),  # no such day
        (("Zth", "MARCH"), ["7th", "MARCH"]),
        (("Znd", "March"), ["2nd", "March"]),
        (("Ist", "May"), ["1st", "May"]),
        (("Zth", "floor"), ["Zth", "floor"]),
        (("10.00", "am_"), ["10.00", "am"]),
        (("MrN", "Oakley"), ["Mr N", "Oakley"]),
        (("MrTLHurst,", "Mrs"), ["Mr TL Hurst,", "Mrs"]),
        (("Mrs", "Drew"), ["Mrs", "Drew"]),
        (("1*", "vote"), ["1*", "vote"]),
        (("the", "2O25", "budget"), ["the", "2025", "budget"]),
        (("O1632", "96O531"), ["01632", "960531"]),
        (("IO", "Ill"), ["IO", "Ill"]),
        (("that", "|", "agree"), ["that", "I", "agree"]),
        (("|", "Total"), ["Total"]),  # part of a rule
        (("Councillor", "|", "Yew"), ["Councillor", "I", "Yew"]),
        (("Ash,", "|", "Yew"), ["Ash,", "I", "Yew"]),
        (("Hall", "|", "Quay"), ["Hall", "Quay"]),  # a separator
        (("Room", "B", "|", "Quay"), ["Room", "B", "Quay"]),
        (("lan", "Elm,", "lqbal", "Oak"), ["Ian", "Elm,", "Iqbal", "Oak"]),
        (("late", "Mr", "Elm", "has", "lain", "ill"), ["late", "Mr", "Elm", "has", "lain", "ill"]),
        (("|tem", "ﬁve"), ["Item", "five"]),
        (("Clirs", "Foster"), ["Cllrs", "Foster"]),
    ],
)
def test_common_ocr_errors_are_corrected(recognised: tuple[str, ...], expected: list[str]) -> None:
    assert texts(correct_words(line(*recognised))) == expected


def test_an_uncertain_word_is_corrected_to_one_on_the_page() -> None:
    words = [*line("Councillor", "Hill"), *line("Counci1lor", y=140, number=2, confidence=60)]
    assert texts(correct_words(words))[-1] == "Councillor"
    confident = [*line("Councillor"), *line("Counci1lor", y=140, number=2, confidence=95)]
    assert texts(correct_words(confident))[-1] == "Counci1lor"


def test_the_full_stop_of_a_list_number_is_restored() -> None:
    words = [*line("1,"), *line("2.", y=140, number=2), *line("3.", y=180, number=3)]
    assert texts(correct_words(words)) == ["1.", "2.", "3."]
    assert texts(correct_words(line("1,"))) == ["1,"]  # no other number shows the list's style
    words = [*line("1."), *line("2", y=140, number=2), *line("3,", y=180, number=3), *line("7", y=220, number=4)]
    assert texts(correct_words(words)) == ["1.", "2.", "3.", "7"]


def test_en_and_em_dashes_are_distinguished_by_width() -> None:
    short, long = word("—", 0), word("—", 60, line=2)
    long.x1 = long.x0 + 30
    assert texts(correct_words([short, long])) == ["–", "—"]


@pytest.mark.parametrize(
    ("recognised", "expected"),
    [
        (("NFA‘d", "it’s"), ["NFA’d", "it’s"]),
        (("i'’r",), ["i’r"]),
        (("‘Silver", "Sundays'", "the", "town’s", "bee’s"), ["‘Silver", "Sundays’", "the", "town’s", "bee’s"]),
        (("'Silver", "Sunday’", "‘or’", "‘no’"), ["‘Silver", "Sunday’", "‘or’", "‘no’"]),
        (("Members'", "'view'"), ["Members'", "'view'"]),  # a page with straight quotes
        (("Members'", "‘view"), ["Members'", "‘view"]),
    ],
)
def test_quotation_marks_follow_the_style_of_the_page(recognised: tuple[str, ...], expected: list[str]) -> None:
    assert texts(correct_words(line(*recognised))) == expected


def test_ocr_keeps_a_word_that_resembles_two_on_its_page():
    read = [("fall", 95), ("fail", 95), ("fall", 60)]
    words = [word(text, 200 * column, confidence=confidence) for column, (text, confidence) in enumerate(read)]
    assert [corrected.text for corrected in correct_words(words)] == ["fall", "fail", "fall"]
