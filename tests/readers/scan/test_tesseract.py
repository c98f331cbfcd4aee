import stat
from pathlib import Path

import numpy as np
import pytest

from agendaparse.readers.scan import tesseract
from agendaparse.readers.scan.engine import EngineError
from agendaparse.readers.scan.tesseract import Tesseract, find_tesseract
from tests.support.systems import not_on_windows

pytestmark = [pytest.mark.extended, not_on_windows("cannot run the shell scripts that replace Tesseract here")]
PICTURE = np.full((20, 30), 255, np.uint8)
HOCR = """<html xmlns='http://www.w3.org/1999/xhtml'><body><div class='ocr_page'><div><p>
<span class='ocr_line' title='bbox 0 0 100 20; baseline 0.1 -4; x_size 20'>
<span class='ocrx_word' title='bbox 0 0 40 20; x_wconf 93'>Minutes</span>
<span class='ocrx_word' title='bbox 50 0 100 20; x_wconf 41'><strong>of</strong></span>
<span class='ocrx_word' title='bbox 90 0 95 20; x_wconf 10'> </span></span>
<span class='ocr_line' title='bbox 0 30 20 90; textangle 90; x_size 20'>
<span class='ocrx_word' title='bbox 0 30 20 90; x_wconf 25'>turned</span></span></p></div></div></body></html>"""


@pytest.fixture
def engine(tmp_path: Path) -> Tesseract:
    """An engine whose command prints fixed hOCR and saves its arguments to a file."""
    command = tmp_path / "tesseract"
    command.write_text(f"#!/bin/sh\necho \"$@\" > {tmp_path}/arguments\ncat <<'END'\n{HOCR}\nEND\n")
    command.chmod(command.stat().st_mode | stat.S_IXUSR)
    return Tesseract(str(command), "eng+cym")


def test_words_have_position_baseline_and_confidence(engine: Tesseract) -> None:
    ((minutes, of),) = engine.read([PICTURE], "block", 200)
    assert (minutes.text, minutes.x1, minutes.confidence, minutes.size) == ("Minutes", 40, 93, 20)
    assert (minutes.baseline, of.baseline) == (18, 23.5)  # the baseline has a slope of 0.1
    assert (of.text, of.line) == ("of", minutes.line)


@pytest.mark.parametrize(("shape", "mode"), [("page", "--psm 3"), ("block", "--psm 6"), ("line", "--psm 7")])
def test_the_command_line_has_the_segmentation_mode_languages_and_dpi(
    engine: Tesseract, tmp_path: Path, shape: tesseract.Shape, mode: str
) -> None:
    engine.read([PICTURE], shape, 240)
    arguments = (tmp_path / "arguments").read_text()
    assert mode in arguments
    assert "-l eng+cym --dpi 240" in arguments
    assert arguments.endswith("-c tessedit_create_hocr=1\n")  # needs no file of settings


def test_output_for_too_few_pictures_is_an_error(engine: Tesseract) -> None:
    with pytest.raises(EngineError, match="1 of 2"):
        engine.read([PICTURE, PICTURE], "block", 200)
    assert engine.read([], "block", 200) == []


def test_a_failed_command_reports_its_error_output(tmp_path: Path) -> None:
    command = tmp_path / "tesseract"
    command.write_text("#!/bin/sh\necho 'Failed loading language' >&2\nexit 1\n")
    command.chmod(0o755)
    with pytest.raises(EngineError, match="Failed loading language"):
        Tesseract(str(command)).read([PICTURE], "block", 200)
    with pytest.raises(EngineError):
        Tesseract(str(tmp_path / "none")).read([PICTURE], "block", 200)


@pytest.mark.parametrize(("exit_code", "languages"), [(0, "eng+cym"), (1, "cym")])
def test_a_missing_language_is_recorded(tmp_path: Path, exit_code: int, languages: str) -> None:
    command = tmp_path / "tesseract"
    command.write_text(
        f"#!/bin/sh\necho \"Failed loading language 'cym'\" >&2\ncat <<'END'\n{HOCR}\nEND\nexit {exit_code}\n"
    )
    command.chmod(0o755)
    engine = Tesseract(str(command), languages)
    if exit_code:
        with pytest.raises(EngineError, match="cym"):
            engine.read([PICTURE], "block", 200)
    else:
        assert engine.read([PICTURE], "block", 200)
    assert engine.missing_languages == {"cym"}


def test_languages_come_from_the_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("agendaparse.utils.programs.Program.find", lambda _: "/bin/tesseract")
    arguments: list[str] = []
    monkeypatch.setattr(Tesseract, "__init__", lambda self, command, languages: arguments.append(languages))
    find_tesseract()
    monkeypatch.setenv("AGENDAPARSE_OCR_LANGUAGES", "eng+cym")
    find_tesseract()
    assert arguments == ["eng", "eng+cym"]
    monkeypatch.setattr("agendaparse.utils.programs.Program.find", lambda _: None)
    assert find_tesseract() is None
