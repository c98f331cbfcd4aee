"""The strip of a page that shows where a value was read."""

import io
from pathlib import Path

import numpy as np
import pikepdf
import pytest

import agendaparse
from agendaparse.errors import UsageError
from agendaparse.inspection.evidence.boxes import MARGIN
from agendaparse.inspection.evidence.lines import MAX_CITED_ROWS, NEIGHBOURS, ROW_HEIGHT
from agendaparse.inspection.picture import HIGHLIGHT, SCALE
from agendaparse.models import Person, Where
from agendaparse.readers.scan import availability
from fixtures.render.degrade import scanned
from fixtures.render.manifest import load
from fixtures.render.stored import stored
from tests.models import example
from tests.split import joining
from tests.support.corpus import parsed
from tests.versions.saved_work import MINUTES, report
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

PACK = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"

pytest.importorskip("PIL")


def test_only_the_cited_box_is_highlighted() -> None:
    row = parsed(PACK).rag_tables[0].rows[0]
    (where,) = row.where
    assert where.bbox is not None
    x0, top, x1, bottom = (edge * SCALE for edge in where.bbox)
    picture = agendaparse.show_evidence(PACK, row)
    assert picture.height == pytest.approx(bottom - top + 2 * MARGIN * SCALE, abs=2)
    pixels = np.argwhere((np.asarray(picture) == HIGHLIGHT).all(axis=2))
    (high, left), (_, right) = pixels.min(axis=0), pixels.max(axis=0)
    assert (left, high, right) == pytest.approx((x0, MARGIN * SCALE, x1), abs=5)


def test_a_record_over_two_pages_gives_two_strips() -> None:
    row = next(row for row in parsed(PACK).rag_tables[0].rows if len(row.where) == 2)
    combined = agendaparse.show_evidence(PACK, row)
    parts = [agendaparse.show_evidence(PACK.read_bytes(), where) for where in row.where]
    assert combined.height == sum(part.height for part in parts)


def test_a_record_without_a_position_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match="no position") as caught:
        agendaparse.show_evidence(PACK, Person(name="Nobody"))
    assert "parsed from" in caught.value.remedy


def test_archive_results_are_shown_from_their_own_files(tmp_path: Path) -> None:
    pytest.importorskip("pyarrow")
    from agendaparse.batch import run_batch
    from agendaparse.batch.progress import Progress
    from tests.batch.samples import shared_engine

    run_batch([str(PACK)], tmp_path / "archive", engine=shared_engine(), ocr=False, progress=Progress())
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        hits = archive.search("resolved rangers", limit=1)
        people = archive.person("Quillfeather")
        meeting = archive.meeting(date="2031-07-01")
        history = archive.rag_history("CS 1.1")
        for found in (hits, hits[0], people, people[0], people[0].mentions[0], meeting, history[0].points[0]):
            assert agendaparse.show_evidence(archive, found).width > 1000
            assert "2031" in found._repr_html_()
        plain = agendaparse.show_evidence(PACK, hits[0])
        assert plain.size == agendaparse.show_evidence(archive, hits[0]).size
    with pytest.raises(UsageError, match="no position"):
        agendaparse.show_evidence(FIXTURES / "packs/wickmere-parish/agenda.pdf", hits[0])


def highlighted_rows(picture):
    return (np.asarray(picture)[:, -1] == HIGHLIGHT).all(axis=1).sum() / ROW_HEIGHT


def test_the_cited_lines_of_a_text_are_highlighted_among_their_neighbours():
    text = b"A line\r\n" * 5000
    picture = agendaparse.show_evidence(text, Where(page=None, lines=(20, 22)))
    assert highlighted_rows(picture) == 3
    assert picture.height > (3 + 2 * NEIGHBOURS) * ROW_HEIGHT
    assert highlighted_rows(agendaparse.show_evidence(text, Where(page=None, lines=(1, 5000)))) == MAX_CITED_ROWS + 1
    with pytest.raises(UsageError, match="no position"):
        agendaparse.show_evidence(text, Where(page=None, lines=(5000, 5001)))


@pytest.mark.parametrize("write", [joining.pdf, joining.markdown])
def test_a_record_is_shown_only_in_its_own_file(tmp_path, write):
    other, own = tmp_path / "report", tmp_path / "minutes"
    other.write_bytes(write(report("Harbour Dues", "labelled")))
    own.write_bytes(write(MINUTES))
    for parsed_from in (own, [other, own], [other.read_bytes(), own.read_bytes()]):
        (decision,) = agendaparse.parse(parsed_from).minutes[0].decisions()
        assert agendaparse.show_evidence([other, own], decision) == agendaparse.show_evidence(own, decision)
        for wrong in (other, other.read_bytes(), joining.word(MINUTES)):
            with pytest.raises(UsageError, match="no position"):
                agendaparse.show_evidence(wrong, decision)


def minutes_of(subject, vote):
    motion = f"Councillor Ash moved, seconded by Councillor Elm, that the {subject}."
    return [*MINUTES[:-2], motion, f"The motion was carried {vote}.", MINUTES[-1]]


@pytest.mark.parametrize("write", [joining.pdf, joining.markdown])
@pytest.mark.parametrize("vote", ["by 9 votes to 4", "by twenty-one votes to three", "unanimously"])
def test_a_vote_is_shown_only_in_its_own_file(write, vote):
    own = write(minutes_of("wall be raised", vote))
    (motion,) = agendaparse.parse(own).minutes[0].items[1].motions
    assert agendaparse.show_evidence(own, motion.vote)
    with pytest.raises(UsageError, match="no position"):
        agendaparse.show_evidence(write(minutes_of("wall be raised", "by 17 votes to 6")), motion.vote)


@pytest.mark.parametrize("write", [joining.pdf, joining.markdown])
def test_a_paper_is_shown_only_in_its_own_file(write):
    own = write(report("Harbour Dues", "labelled"))
    other = write([*MINUTES, *MINUTES[3:] * 3])
    pack = agendaparse.parse(own)
    for paper in (pack.reports[0], pack.sections[0]):
        assert agendaparse.show_evidence([other, own], paper) == agendaparse.show_evidence(own, paper)
        with pytest.raises(UsageError, match="no position"):
            agendaparse.show_evidence(other, paper)


def test_a_record_whose_words_were_corrected_is_shown_in_its_pdf():
    own = joining.pdf(MINUTES)
    (decision,) = agendaparse.parse(own).minutes[0].decisions()
    corrected = decision.model_copy(update={"text": "something quite different"})
    assert agendaparse.show_evidence(own, corrected) == agendaparse.show_evidence(own, decision)


def test_the_pack_identifies_the_file_of_a_record_without_printed_words():
    own, other = (joining.markdown(minutes_of(subject, "unanimously")) for subject in ("wall be raised", "hut be let"))
    for parsed_from in (own, [joining.markdown(report("Harbour Dues", "labelled")), own]):
        pack = agendaparse.parse(parsed_from)
        (motion,) = pack.minutes[0].items[1].motions
        for record in (motion.where[0], motion.model_copy(update={"text": "something quite different"})):
            assert agendaparse.show_evidence([other, own], record, pack=pack)
            with pytest.raises(UsageError, match="no position"):
                agendaparse.show_evidence(other, record, pack=pack)


def top_of_first_page(path: Path, share: float) -> bytes:
    """Crop a PDF, because OCR takes seconds for each full page."""
    with pikepdf.open(path) as pdf:
        del pdf.pages[1:]
        left, _, right, top = map(float, pdf.pages[0].mediabox)
        pdf.pages[0].mediabox = [left, top * (1 - share), right, top]
        pdf.save(file := io.BytesIO())
    return file.getvalue()


@pytest.mark.release
@pytest.mark.skipif(availability.ocr_missing() is not None, reason="OCR is not installed")
def test_a_rotated_scan_is_highlighted_in_the_right_position() -> None:
    plan = stored(load("westmere-forward-plan"), "forward-plan-untagged.pdf")
    data = scanned(top_of_first_page(plan, 0.36), dpi=150, stamp=False)
    entry = agendaparse.parse(data).work_plans[0].entries[0]
    picture = np.asarray(agendaparse.show_evidence(data, entry)).astype(int)
    assert picture.shape[1] > 1600  # landscape, although the page was scanned sideways
    marked = picture[:, :, 0] - picture[:, :, 2] > 60
    high, low = np.flatnonzero(marked.any(axis=1))[[0, -1]]
    left = np.flatnonzero(marked.any(axis=0))[0]
    lines = (picture[high:low, left + 8 : left + 300, 1] < 120).any(axis=1)
    assert 0.3 < lines.mean() < 1.0  # horizontal lines of text, with gaps between them


def test_a_person_who_is_printed_as_initials_is_shown():
    text = (
        "Minutes of the Pier Committee held on 4 June 2031\n\nPresent: Annabel Ash (AA), Barnaby Elm (BE)\n\n"
        "1. Apologies\n\nNone.\n\n2. Fees\n\nAA proposed that the fees rise, seconded by BE. Carried.\n"
    )
    (motion,) = agendaparse.parse_text(text).minutes[0].items[1].motions
    assert (motion.proposer.name, motion.proposer.raw) == ("Annabel Ash", "AA")
    assert agendaparse.show_evidence(text.encode(), motion.proposer)


@pytest.mark.parametrize("is_list", [False, True])
def test_a_pack_without_sections_identifies_its_file(is_list):
    own, other = joining.markdown(MINUTES), joining.markdown(report("Harbour Dues", "labelled"))
    pack = agendaparse.parse([other, own] if is_list else own, parts=["minutes"])
    assert agendaparse.show_evidence([other, own], pack.minutes[0].items[0], pack=pack)
    with pytest.raises(UsageError, match="no position"):
        agendaparse.show_evidence(other, pack.minutes[0].items[0], pack=pack)


def test_a_pack_in_place_of_its_file_is_refused_with_the_right_call():
    pack = example.pack()
    with pytest.raises(agendaparse.UsageError, match="needs the file") as caught:
        agendaparse.show_evidence(pack, pack.agenda[0])
    assert "show_evidence('front.pdf', record)" in caught.value.remedy
