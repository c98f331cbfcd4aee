"""A citation names one file, and a hit gives the number of its minute."""

import pytest

import agendaparse
from agendaparse.archive.query.cited_names import distinct_names
from tests.archive.query.text_archive import archive_of

MINUTES = """# Harnwell County Council

Minutes of the Harbour Committee held on 7 {month} 2030

Present: Cllrs Ash (Chair), Elm and Oak

## 85. Minutes

Resolved: That the minutes be signed.

## 86. Lettings

{labels[0]}The Harbour Master introduced the report.

{labels[1]}Members heard that the dredger was worn out.

Resolved: That the {thing} be let.
"""


def minutes(month="May", thing="pier", labels=("1. ", "2. ")):
    return MINUTES.format(month=month, thing=thing, labels=labels)


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("/p/May/m.pdf", "/p/July/m.pdf", ["May/m.pdf", "July/m.pdf"]),
        ("/p/2030/May/m.pdf", "/p/2031/May/m.pdf", ["2030/May/m.pdf", "2031/May/m.pdf"]),
        (r"C:\p\May\m.pdf", r"C:\p\July\m.pdf", ["May/m.pdf", "July/m.pdf"]),
        ("zip://m.pdf::/p/May.zip", "zip://July/m.pdf::/p/May.zip", ["May.zip/m.pdf", "July/m.pdf"]),
        ("https://example.org/s1/m.pdf", "https://example.org/s2/m.pdf", ["s1/m.pdf", "s2/m.pdf"]),
        ("https://example.org/get?id=1", "https://example.org/get?id=2", ["m.pdf (aaaaaaaa)", "m.pdf (bbbbbbbb)"]),
        ("/1/a/b/c/m.pdf", "/2/a/b/c/m.pdf", ["m.pdf (aaaaaaaa)", "m.pdf (bbbbbbbb)"]),
    ],
)
def test_what_tells_two_files_apart(first, second, expected):
    files = [{"pack": letter * 64, "source": path, "name": "m.pdf"} for letter, path in (("a", first), ("b", second))]
    assert list(distinct_names(files).values()) == expected


def test_copies_of_one_paper_keep_their_name():
    assert not distinct_names([{"pack": "a" * 64, "source": f"{folder}/m.pdf", "name": "m.pdf"} for folder in "xy"])


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    papers = {
        "p/May/Minutes.md": minutes(),
        "p/July/Minutes.md": minutes("July", "slipway"),
        "p/August/Other.md": minutes("August", "quay"),
    }
    with archive_of(tmp_path_factory.mktemp("names"), papers) as opened:
        yield opened


NAMES = {"May/Minutes.md", "July/Minutes.md", "Other.md"}


@pytest.mark.parametrize("table", ["decisions", "resolutions", "attendance"])
def test_a_frames_citation_names_one_file_and_its_column_of_files_has_plain_names(archive, table):
    pytest.importorskip("pandas")
    assert set(archive.tables[table].to_frame(brief=False).file) == {"Minutes.md", "Other.md"}
    assert {cited.partition(",")[0] for cited in archive.tables[table].to_frame().citation} == NAMES


@pytest.mark.parametrize("query", ["search", "timeline"])
def test_the_brief_frame_of_a_query_names_one_file(archive, query):
    pytest.importorskip("pandas")
    citations = getattr(archive, query)("dredger").to_frame().citation
    assert {cited.partition(",")[0] for cited in citations} == NAMES


def test_citations_name_one_file(archive):
    for citations in (
        [hit.citation for hit in archive.search("dredger")],
        [mention.citation for mention in archive.person("Elm")[0].mentions],
        [archive.cite(row) for row in archive.tables.minutes.rows()],
    ):
        assert {str(cited).partition(",")[0] for cited in citations} == NAMES
        assert {cited.file for cited in citations} == {"Minutes.md", "Other.md"}


def test_rows_that_have_the_hash_keep_the_plain_name(archive):
    assert {row["file"] for row in archive.tables.decisions.rows()} == {"Minutes.md", "Other.md"}


@pytest.mark.parametrize(("labels", "number"), [(("1. ", "2. "), "86"), (("86.1 ", "86.2 "), "86.2"), (("", ""), "86")])
def test_a_hit_in_a_pack_has_the_number_of_its_minute(labels, number):
    assert [hit.number for hit in agendaparse.parse_text(minutes(labels=labels)).search("dredger")] == [number]


def test_a_hit_in_an_archive_has_the_number_of_its_minute(archive):
    assert {hit.number for hit in archive.search("dredger")} == {"86"}
