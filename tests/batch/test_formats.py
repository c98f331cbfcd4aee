"""A realistic folder, with papers in every format and unrelated files. Each file is accounted for."""

from pathlib import Path

import pikepdf
import pytest

import agendaparse
from fixtures.forms.write import write_form
from fixtures.render.manifest import load
from fixtures.render.stored import stored
from tests.batch.archives import files
from tests.cli.commands import run
from tests.readers.word.build import docx, p, packed

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("shared_workers")]


def fill(folder: Path) -> None:
    """Papers in five formats, spreadsheets, pictures, parts of a web page, an error page and a broken file."""
    pack = load("wickmere-parish")
    paper = stored(pack, next(iter(pack.files)))
    contents = {
        "agenda": paper.read_bytes(),  # without an extension
        "agenda.html": write_form(paper, "html"),
        "agenda.md": write_form(paper, "pipes"),
        "agenda.txt": write_form(paper, "text"),
        "notice.docx": docx(p("Wickmere Parish Council") + p("AGENDA") + p("1. Apologies") + p("2. Finance")),
        "budget.xlsx": packed({"[Content_Types].xml": "<Types/>", "xl/workbook.xml": "<a/>"}),
        "hall.jpg": b"\xff\xd8\xff\xe0 a picture",
        "hall-2.jpg": b"\xff\xd8\xff\xe0 another",
        "site.css": b"body { color: red; }\n.item { margin: 0; }\n",
        "site.js": b"function a(b) { return b + 1 }\nvar c = { d: a(2) }",
        "payments.csv": b"Date,Payee,Sum\n1 May,Clerk,400\n2 May,Hall,30\n3 May,Bench,90\n",
        "old.pdf": b"<html><head><title>404 Not Found</title></head><body>Not Found</body></html>",
        "cut.docx": b"PK\x03\x04 and no more",
        ".DS_Store": b"\0\0\0\1Bud1",
    }
    for name, data in contents.items():
        (folder / name).write_bytes(data)


def test_every_file_of_a_folder_is_accounted_for(tmp_path: Path) -> None:
    folder = tmp_path / "papers"
    folder.mkdir()
    fill(folder)
    result = run("batch", str(folder), "--out", str(folder / "archive"), "--workers", "1")
    assert result.exit_code == 0, result.output
    assert "5 parsed, 0 duplicates, 0 unchanged, 2 failed (1 damaged, 1 not-a-pdf)" in result.output
    assert "Skipped because they are not papers: 2 parts of a web page, 2 pictures, 2 spreadsheets." in result.output
    rows = {Path(source).name: row for source, row in files(folder / "archive").items()}
    assert {name: (row["status"], row["form"]) for name, row in rows.items()} == {
        "agenda": ("parsed", "pdf"),
        "agenda.html": ("parsed", "html"),
        "agenda.md": ("parsed", "markdown"),
        "agenda.txt": ("parsed", "text"),
        "notice.docx": ("parsed", "docx"),
        "budget.xlsx": ("failed", "spreadsheet"),
        "hall.jpg": ("failed", "picture"),
        "hall-2.jpg": ("failed", "picture"),
        "site.css": ("failed", "part of a web page"),
        "site.js": ("failed", "part of a web page"),
        "payments.csv": ("failed", "spreadsheet"),
        "old.pdf": ("failed", None),
        "cut.docx": ("failed", None),
    }
    assert "404 Not Found" in rows["old.pdf"]["message"]
    assert "spreadsheet" in rows["budget.xlsx"]["message"]
    again = run("batch", str(folder), "--out", str(folder / "archive"), "--workers", "1")
    assert "0 parsed, 0 duplicates, 13 unchanged, 0 failed" in again.output


def test_working_files_in_a_folder_are_not_papers_unless_they_are_named(tmp_path: Path) -> None:
    folder, agenda = tmp_path / "papers", b"# Elmbury Town Council\n\n## Agenda\n\n1. Apologies\n2. Budget\n"
    folder.mkdir()
    contents = {
        "budget-review.html": b"<h1>Budget review</h1><p>The reserves are low.</p>",
        "agenda-review.html": agendaparse.review(agenda).encode(),
        "README.md": agenda,
        "elmbury.toml": b'council = "Elmbury Town Council"',
        "old.zip": packed({"fetch.py": "print('Fetching the papers')"}),
    }
    for name, data in contents.items():
        (folder / name).write_bytes(data)
    output = run("batch", folder, "--out", tmp_path / "archive").output
    assert "1 parsed, 0 duplicates, 0 unchanged, 0 failed" in output
    assert "not papers: 1 README file, 1 review page, 1 script, 1 settings file." in output
    assert [Path(paper.source).name for paper in agendaparse.check(folder).papers] == ["budget-review.html"]
    assert "1 parsed" in run("batch", folder / "README.md", "--out", tmp_path / "archive").output
    assert len(agendaparse.check(folder / "README.md").papers) == 1


def test_papers_that_need_ocr_are_counted(tmp_path: Path) -> None:
    with pikepdf.new() as pdf:
        page = pdf.add_blank_page(page_size=(595, 842))
        grey = pikepdf.Dictionary(
            Type=pikepdf.Name.XObject, Subtype=pikepdf.Name.Image, Width=2, Height=2, BitsPerComponent=8,
            ColorSpace=pikepdf.Name.DeviceGray,
        )  # fmt: skip
        page.Resources = pikepdf.Dictionary(XObject=pikepdf.Dictionary(A=pdf.make_stream(b"\x80" * 4, grey)))
        page.Contents = pdf.make_stream(b"595 0 0 842 0 0 cm /A Do")
        pdf.save(tmp_path / "scan.pdf")
    arguments = ["batch", str(tmp_path / "scan.pdf"), "--out", str(tmp_path / "archive"), "--workers", "1", "--no-ocr"]
    result = run(*arguments)
    assert "1 paper has scanned pages that need OCR." in result.output
