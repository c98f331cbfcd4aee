"""`parse_text`, and the error for text that is given to `parse`."""

import inspect
import traceback

import pytest

from agendaparse import NotAPdfError, SourceError, UsageError, api, extract_minutes, parse, parse_text

TEXT = "# Minutes of the Cabinet held on 4 June 2030\n\n## 1. Hall\n\nRESOLVED: That Tŷ Gwyn be given £500.\n"
HTML = """<html><meta charset="iso-8859-2"><h1>Minutes of the Cabinet held on 4 June 2030</h1>
<h2>1. Hall</h2><p>RESOLVED: That Tŷ Gwyn be given £500.</p></html>"""


@pytest.mark.parametrize(
    "text",
    [TEXT, TEXT.replace("# ", "").replace("#", ""), "\ufeff" + TEXT.replace("\n", "\r\n"), HTML],
    ids=["Markdown", "plain", "from Notepad", "HTML"],
)
def test_a_string_is_parsed(text):
    assert [one.text for one in parse_text(text).minutes[0].items[0].resolutions] == ["That Tŷ Gwyn be given £500."]


def test_every_option_that_applies_is_passed_on(monkeypatch):
    monkeypatch.setattr(api, "parse", lambda _, **options: options)
    names = inspect.signature(parse).parameters.keys() - {"source", "password", "engine", "ocr", "tables"}
    options = {name: object() for name in names}
    assert parse_text.__wrapped__(TEXT, **options) == options


def test_a_path_is_not_text(tmp_path):
    with pytest.raises(UsageError, match="'text' of parse_text"):
        parse_text(tmp_path)


@pytest.mark.parametrize("text", [TEXT, TEXT * 500, "one long line " * 5000], ids=["short", "long", "one line"])
def test_parse_points_to_parse_text(text):
    with pytest.raises(SourceError, match="parse_text") as caught:
        parse(text)
    assert len(str(caught.value)) < 150
    assert len("".join(traceback.format_exception(caught.value))) < 3000


def test_json_without_nulls_loads_again():
    pack = parse_text(TEXT)
    assert pack.from_json(pack.model_dump_json(exclude_none=True)) == pack


@pytest.mark.parametrize("text", ["Hello", "The ferry leaves at noon.", "This report is to follow."])
def test_a_short_text_without_records_says_so_but_needs_no_review(text):
    pack = parse_text(text)
    assert "nothing-recognised" in [diagnostic.code for diagnostic in pack.diagnostics]
    assert not pack.needs_review


@pytest.mark.parametrize("call", [parse_text, lambda text: extract_minutes(text=text)], ids=["parse_text", "text="])
@pytest.mark.parametrize(
    ("text", "message"),
    [("", "text is empty"), (" \n", "text is empty"), ("\f\f", "text is empty"), ("<!-- image -->", "<!-- image -->")],
)
def test_a_string_without_text_gets_a_remedy_about_text(call, text, message):
    with pytest.raises(NotAPdfError, match=message) as caught:
        call(text)
    assert caught.value.remedy.startswith("Give the text of a paper")
    assert "download" not in "".join(caught.value.__notes__)


def test_a_string_that_is_no_paper_keeps_its_kind_and_a_remedy_of_its_own():
    with pytest.raises(NotAPdfError) as caught:
        parse_text('{"rent": 200}')
    assert caught.value.kind == "data file"
    with pytest.raises(NotAPdfError) as caught:
        parse_text(parse_text(TEXT).to_json())
    assert "from_json" in caught.value.remedy


def test_an_empty_file_may_still_be_a_failed_download():
    with pytest.raises(NotAPdfError) as caught:
        extract_minutes(b"")
    assert "download" in caught.value.remedy
