"""`parse_text`, and the error for text that is given to `parse`."""

import inspect
import traceback

import pytest

from agendaparse import SourceError, UsageError, api, parse, parse_text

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
