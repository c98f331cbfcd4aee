"""The exceptions say what happened and what to do, and importing the package stays cheap."""

import errno
import pickle
import subprocess
import sys
import traceback

import pytest

import agendaparse
from agendaparse import errors as e
from agendaparse.readers.unsupported import describe_bytes

KINDS = [e.AgendaParseError, e.UsageError, e.SourceError, e.NotAPdfError, e.EncryptedError, e.DamagedError]


@pytest.mark.parametrize("kind", KINDS)
def test_every_error_has_an_exit_code_and_its_remedy(kind: type[e.AgendaParseError]) -> None:
    assert issubclass(kind, e.AgendaParseError)
    entry = next(entry for entry in e.EXIT_CODES if entry.code == kind.exit_code)
    assert entry.name == kind.__name__
    assert kind("x").remedy == entry.remedy


def test_the_table_is_in_order_and_has_no_duplicates() -> None:
    codes = [entry.code for entry in e.EXIT_CODES]
    assert codes == list(range(len(codes)))
    assert len({entry.name for entry in e.EXIT_CODES}) == len(codes)


def test_the_remedy_is_printed_under_the_traceback() -> None:
    error = e.DamagedError("'a.pdf' has no readable page.", remedy="Fetch it again.")
    assert str(error) == "'a.pdf' has no readable page."
    assert traceback.format_exception(error)[-1] == "What to do: Fetch it again.\n"


@pytest.mark.parametrize(
    ("given", "message"),
    [
        (False, "'a.pdf' is encrypted and no password was given."),
        (True, "'a.pdf' is encrypted and the password is wrong."),
    ],
)
def test_encrypted_distinguishes_a_missing_password_from_a_wrong_one(given: bool, message: str) -> None:
    error = e.EncryptedError("a.pdf", password_given=given)
    assert str(error) == message
    assert error.password_given is given


def test_a_source_without_a_name_is_called_the_pdf() -> None:
    assert str(e.EncryptedError()) == "The PDF is encrypted and no password was given."


@pytest.mark.parametrize(
    "error",
    [
        e.EncryptedError("a.pdf", password_given=True),
        e.SourceError.for_path("a.pdf", FileNotFoundError(2, "No such file")),
        e.NotAPdfError.for_file("", "is empty"),
        e.DamagedError("broken", remedy="Repair it."),
    ],
    ids=lambda error: type(error).__name__,
)
def test_errors_survive_pickling(error: e.AgendaParseError) -> None:
    again = pickle.loads(pickle.dumps(error))
    assert type(again) is type(error)
    assert str(again) == str(error)
    assert again.remedy == error.remedy
    assert again.__notes__ == error.__notes__
    assert vars(again) == vars(error)


@pytest.mark.parametrize(
    ("reason", "message"),
    [
        (FileNotFoundError(2, "No such file"), "'a.pdf' does not exist."),
        (IsADirectoryError(21, "Is a directory"), "'a.pdf' is a folder, not a file."),
        (PermissionError(13, "Permission denied"), "No permission to read 'a.pdf'."),
        (OSError(5, "Input/output error"), "'a.pdf' could not be read: Input/output error."),
    ],
)
def test_source_error_gives_the_reason(reason: OSError, message: str) -> None:
    error = e.SourceError.for_path("a.pdf", reason)
    assert str(error) == message
    assert isinstance(error, FileNotFoundError) == isinstance(reason, FileNotFoundError)


@pytest.mark.parametrize("function", ["parse", "extract_minutes", "review", "check", "open_archive"])
@pytest.mark.parametrize("name", ["mistyped.pdf", "*.pdf"])
def test_a_missing_file_is_also_a_file_not_found_error(function, name, tmp_path):
    with pytest.raises(FileNotFoundError) as caught:
        getattr(agendaparse, function)(tmp_path / name)
    error = pickle.loads(pickle.dumps(caught.value))
    assert isinstance(error, agendaparse.SourceError)
    assert (str(error), error.remedy, error.errno) == (str(caught.value), caught.value.remedy, errno.ENOENT)


@pytest.mark.parametrize(
    ("head", "phrase"),
    [
        (b"", "is empty"),
        (b"\x00" * 64, "contains only zero bytes"),
        (b"\xef\xbb\xbf \n<!DOCTYPE html><html>", "is a web page (HTML)"),
        (b"<?xml version='1.0'?>", "is an XML document"),
        (b"404  Not\nFound", "is plain text that begins '404 Not Found'"),
        ("Caf\u00e9".encode()[:-1], "is plain text that begins 'Caf'"),
        (
            b"\x8f\x02\xe3\x91\x00\x01\x02\x03\x04",
            "begins with the bytes 8f 02 e3 91 00 01 02 03, which match no known format",
        ),
    ],
)
def test_not_a_pdf_describes_the_content(head: bytes, phrase: str) -> None:
    assert str(e.NotAPdfError.for_file("a.pdf", describe_bytes(head))) == f"'a.pdf' cannot be parsed: it {phrase}."
    assert str(e.NotAPdfError.for_file("", describe_bytes(head))) == f"The source cannot be parsed: it {phrase}."


@pytest.mark.parametrize("code", [5, "5", "EncryptedError"])
def test_exit_codes_are_explained_by_number_and_name(code: int | str) -> None:
    text = e.explain_exit(code)
    assert text is not None
    assert text.startswith("exit code 5 (EncryptedError)\n")


@pytest.mark.parametrize("code", [99, "99", "HatError", "²"])
def test_unknown_exit_codes_are_not_explained(code: int | str) -> None:
    assert e.explain_exit(code) is None


def test_import_is_lazy() -> None:
    code = (
        "import sys, agendaparse; heavy = {'pydantic', 'pypdfium2', 'pikepdf', 'pdfplumber', 'pandas', "
        "'cv2', 'camelot', 'requests', 'urllib.request', 'http.client'}; "
        "print(sorted(heavy & set(sys.modules)))"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "[]"


@pytest.mark.extended
def test_models_import_no_pdf_engine() -> None:
    code = (
        "import sys; from agendaparse import AgendaPack, AgendaParseError; "
        "heavy = {'pypdfium2', 'pikepdf', 'pdfplumber', 'pandas', 'cv2', 'camelot'}; "
        "print(sorted(heavy & set(sys.modules)))"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "[]"


def test_public_names() -> None:
    assert set(agendaparse.__all__) <= set(dir(agendaparse))
    assert agendaparse.EncryptedError is e.EncryptedError
    with pytest.raises(AttributeError, match="no attribute 'hat'"):
        agendaparse.hat  # noqa: B018


def test_version_is_that_of_the_distribution() -> None:
    from importlib.metadata import version

    assert agendaparse.__version__ == version("agendaparse")


def test_a_notebook_shows_the_call_and_the_remedy_without_the_frames_of_the_library():
    def cell():
        agendaparse.parse("mistyped.pdf")

    with pytest.raises(agendaparse.SourceError) as caught:
        cell()
    call, message, remedy = caught.value._render_traceback_()
    assert call.endswith('in cell: agendaparse.parse("mistyped.pdf")')
    assert message == "MissingFileError: 'mistyped.pdf' does not exist."
    assert remedy.startswith("What to do: ")
