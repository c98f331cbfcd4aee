"""`save_pdf` and `agendaparse sections --split`."""

import errno
from contextlib import nullcontext
from email.message import EmailMessage
from io import BytesIO

import pikepdf
import pypdfium2
import pytest
from pikepdf import Dictionary, Name

from agendaparse import EncryptedError, SourceError, UsageError, parse, save_pdf
from agendaparse.exporters.pdf import file_names
from agendaparse.exporters.pdf_pages import copy_pages
from tests.cli.commands import run
from tests.extractors.drawn_lines import joined, lines
from tests.readers.pdf.build import pdf_of, text

pytestmark = pytest.mark.extended

AGENDA = ["*Elmbury District Council", "*Cabinet", "A meeting will be held on 4 June 2030 at 7 pm", "*Agenda"]
AGENDA += ["1. Apologies", "2. Lido Fees", "3. Pier Repairs"]
BOX = [0, 0, 600, 800]


def report(title):
    heading = ["Report to: Cabinet", "Date: 4 June 2030", f"Title: {title}", "Report of: Director of Place"]
    return [*heading, "*1. Recommendation", "That it be agreed.", "*2. Background", "2.1 It is overdue."]


@pytest.fixture
def source(tmp_path):
    path = tmp_path / "pack.pdf"
    path.write_bytes(joined(lines(*AGENDA), lines(*report("Lido Fees")), lines(*report("Pier Repairs"))))
    return path


def titles(path):
    return [paper.title for paper in parse(path).reports]


def test_the_command_saves_each_paper_and_overwrites_only_when_asked(source, tmp_path):
    folder = tmp_path / "papers"
    assert "shared" not in run("sections", source, "--split", folder).output
    front, lido, pier = sorted(folder.iterdir())
    assert (lido.name, titles(lido)) == ("02-item-2-lido-fees.pdf", ["Lido Fees"])
    front.unlink()
    pier.write_bytes(b"mine")
    assert run("sections", source, "--split", folder).exit_code == 2
    assert (front.exists(), pier.read_bytes()) == (False, b"mine")
    assert run("sections", source, "--split", folder, "--overwrite").exit_code == 0
    assert titles(pier) == ["Pier Repairs"]


@pytest.mark.parametrize("room_for", [0, 1])
def test_a_full_disk_asks_for_overwrite_if_a_paper_was_saved(source, tmp_path, monkeypatch, room_for):
    def write(path, **_):
        if len(list(tmp_path.glob("0*.pdf"))) == room_for:
            raise SourceError.for_writing(path, OSError(errno.ENOSPC, "full"))
        return nullcontext(path)

    monkeypatch.setattr("agendaparse.exporters.pdf.writing_output", write)
    result = run("sections", source, "--split", tmp_path)
    assert (result.exit_code, "--overwrite" in result.output) == (3, room_for > 0)


def test_a_shared_page_is_reported(source, tmp_path):
    source.write_bytes(joined(lines(*AGENDA), lines(*report("Lido Fees"), *report("Pier Repairs"))))
    assert run("sections", source, "--split", tmp_path).output.count("Page 2 is shared") == 2
    pack = parse(source)
    assert save_pdf(source, pack.sections[1:], tmp_path / "both.pdf", pack=pack).shared_pages == ()


def test_a_title_cannot_choose_the_folder(source):
    pack = parse(source)
    printed = ["../../up", "C:\\Top\0", "..", "ŵ" * 300]
    sections = [pack.sections[0].model_copy(update={"title": title}) for title in printed]
    names = file_names(pack.model_copy(update={"sections": sections}))
    assert list(names) == ["01-up.pdf", "02-c-top.pdf", "03.pdf", f"04-{'ŵ' * 57}.pdf"]


def test_an_item_of_a_merged_pack(tmp_path):
    files = [joined(lines(*printed)) for printed in (report("Lido Fees"), report("Pier Repairs"), AGENDA)]
    pack = parse(files)
    assert titles(save_pdf(files, pack.papers_for(3), tmp_path / "pier.pdf", pack=pack).path) == ["Pier Repairs"]


@pytest.mark.parametrize("notes", [0, 1])
def test_the_pdfs_of_an_email(source, tmp_path, notes):
    mail = EmailMessage()
    mail["To"] = "members@example.org"
    mail.set_content("See attached.")
    mail.add_attachment(source.read_bytes(), maintype="application", subtype="pdf", filename="pack.pdf")
    if notes:
        mail.add_attachment("# Parking\n\nPlease use the rear car park.", subtype="markdown", filename="note.md")
    (tmp_path / "mail.eml").write_bytes(mail.as_bytes())
    output = run("sections", tmp_path / "mail.eml", "--split", tmp_path).output
    assert (output.count("Saved"), output.count("not in a PDF")) == (3, notes)


def test_wrong_arguments_save_nothing(source, tmp_path):
    pack = parse(source)
    typed = "\n\n".join(AGENDA).encode()
    text_pack = parse(typed)
    target = tmp_path / "saved.pdf"
    for message, file, papers, path, owner in [
        ("has changed", pdf_of(""), pack.sections[0], target, pack),
        ("no papers", source, pack.papers_for(1), target, pack),
        ("not sections of this pack", source, text_pack.sections, target, pack),
        ("only from a PDF", typed, text_pack.sections, target, text_pack),
        ("is an input", source, pack.sections[0], source, pack),
    ]:
        with pytest.raises(UsageError, match=message):
            save_pdf(file, papers, path, pack=owner, overwrite=True)
    assert not target.exists()


@pytest.mark.parametrize(("password", "revision"), [("oar£", 4), ("oar£", 6), ("dŵr", 6)])
def test_an_encrypted_pack(source, tmp_path, password, revision):
    locked = tmp_path / "locked.pdf"
    with pikepdf.open(source) as pdf:
        pdf.save(locked, encryption=pikepdf.Encryption(user=password, owner="clerk", R=revision))
    pack = parse(locked, password=password)
    arguments = (locked, pack.sections[1], tmp_path / "lido.pdf")
    with pytest.raises(EncryptedError):
        save_pdf(*arguments, pack=pack)
    assert titles(save_pdf(*arguments, pack=pack, password=password).path) == ["Lido Fees"]


def first_page_of(pdf):
    with pikepdf.new() as copy:
        copy_pages(pdf, [1], copy)
        copy.save(saved := BytesIO(), qdf=True, compress_streams=False)
    return saved.getvalue()


def test_nothing_of_another_page_is_copied():
    pdf = pikepdf.open(BytesIO(joined("/Outer Do", text("SECRET") + "/Other Do")))
    first, second = (page.obj for page in pdf.pages)
    shared = first.Resources = second.Resources = pdf.make_indirect(first.Resources)

    def form(content, **entries):
        return pdf.make_stream(content.encode(), Subtype=Name.Form, BBox=BOX, **entries)

    shared.XObject = Dictionary(
        Outer=form("/Inner Do", Resources=shared), Inner=form(text("Public")), Other=form(text("SECRET"))
    )
    shared.Pattern = Dictionary(Tile=form(text("SECRET")))
    shared.Properties = Dictionary(Span=Dictionary(ActualText="SECRET"))
    field = Dictionary(T="name", Kids=[Dictionary(V="SECRET")])
    signature = Dictionary(Type=Name.Sig, Reference=[Dictionary(Data=pdf.Root)])
    first.Annots = [
        Dictionary(Subtype=Name.Link, Rect=BOX, Dest=[second, Name.Fit]),
        Dictionary(Subtype=Name.Link, Rect=BOX, A=Dictionary(S=Name.URI, URI="https://example.org")),
        Dictionary(Subtype=Name.Widget, Rect=BOX, Parent=field, AP=Dictionary(N=form("", Resources=shared))),
        Dictionary(Subtype=Name.Widget, Rect=BOX, MK=Dictionary(I=form("", Resources=shared))),
        Dictionary(Subtype=Name.Widget, Rect=BOX, FT=Name.Sig, V=signature, AP=Dictionary(N=form(text("Signed")))),
        Dictionary(Subtype=Name.Widget, Rect=BOX, Parent=Dictionary(FT=Name.Sig, V=signature)),
    ]
    pdf.Root.AcroForm = Dictionary(Fields=[field], DR=shared, XFA="SECRET")
    pdf.attachments["exempt.txt"] = pikepdf.AttachedFileSpec(pdf, b"SECRET")
    first.PieceInfo = Dictionary(Private="SECRET")
    pdf.docinfo.Title = "SECRET"
    saved = first_page_of(pdf)
    assert b"SECRET" not in saved
    assert [kept for kept in (b"Public", b"Signed", b"Helvetica", b"example.org") if kept not in saved] == []


def test_names_need_not_be_utf_8():
    pdf = pikepdf.open(BytesIO(pdf_of("/L#e9gende <</MCID 0>> BDC /Entr#e9e Do EMC")))
    forms = Dictionary()
    forms[pikepdf.Object.parse(b"/Entr#e9e")] = pdf.make_stream(text("Shown").encode(), Subtype=Name.Form, BBox=BOX)
    pdf.pages[0].Resources.XObject = forms
    assert b"Shown" in first_page_of(pdf)


def picture_of(data):
    document = pypdfium2.PdfDocument(data)
    document.init_forms()
    picture = bytes(document[0].render().buffer)
    document.close()
    return picture


def test_form_fields_show_the_same_answers():
    pdf = pikepdf.open(BytesIO(pdf_of("")))
    fonts = Dictionary(Typed=Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Courier))
    pdf.Root.AcroForm = Dictionary(Fields=[], NeedAppearances=True, DA="/Typed 10 Tf 0 g", DR=Dictionary(Font=fonts))
    pdf.pages[0].Annots = []
    for y, party, answer in [(100, "applicant", "Ida Fenn"), (200, "agent", "Rob Tarn")]:
        group = pdf.make_indirect(Dictionary(T=party, Q=2))
        field = pdf.make_indirect(Dictionary(T="name", FT=Name.Tx, V=answer, Parent=group))
        widget = pdf.make_indirect(Dictionary(Subtype=Name.Widget, F=4, Rect=[50, y, 300, y + 20], Parent=field))
        group.Kids, field.Kids = [field], [widget]
        pdf.Root.AcroForm.Fields.append(group)
        pdf.pages[0].Annots.append(widget)
    pdf.save(original := BytesIO())
    assert picture_of(first_page_of(pdf)) == picture_of(original.getvalue()) != picture_of(pdf_of(""))
