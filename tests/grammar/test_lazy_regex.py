"""Patterns that are compiled on first use or loaded from the precompiled file."""

import marshal
from importlib import metadata

import pytest
import regex

from agendaparse.grammar import lazy_regex, precompiled
from tests.cli.commands import run


def test_a_pattern_is_compiled_on_first_use() -> None:
    broken = lazy_regex.compile("(")
    with pytest.raises(regex.error):
        broken.search("")


def test_a_lazy_pattern_behaves_like_a_compiled_one() -> None:
    pattern = lazy_regex.compile(r"item (\d+)", lazy_regex.IGNORECASE)
    assert [match[1] for match in pattern.finditer("Item 1, ITEM 2")] == ["1", "2"]
    assert pattern.sub("-", "Item 1") == "-"
    assert pattern.groups == 1
    assert pattern.pattern == r"item (\d+)"


@pytest.mark.parametrize(
    ("text", "found"),
    [("Mrs Ash", "Mrs"), ("mr  mayor", "mr  mayor"), ("Dr. Elm", "Dr."), ("Drs", "Dr"), ("A", "A"), ("Ms", None)],
)
def test_any_of_matches_the_longest_word_whatever_the_case_of_its_first_letter(text: str, found: str | None) -> None:
    match = regex.match(lazy_regex.any_of(["Mr", "a", "dr", "mrs", "dr.", "Mr mayor"]), text, regex.IGNORECASE)
    assert (match and match.group()) == found


KEY = r"(?P<word>\p{Lu}\w+|(?:colour){e<=1})\s(?<=\s)\d", int(regex.IGNORECASE)


@pytest.fixture
def stored(tmp_path, monkeypatch):
    """A file of precompiled patterns that holds KEY and has not been loaded yet."""
    path = tmp_path / "patterns.bin"
    monkeypatch.setattr(precompiled, "PATH", path)
    precompiled.write([KEY], path)
    precompiled._stored_programs.cache_clear()
    yield path
    precompiled._stored_programs.cache_clear()


def is_loaded():
    """Use the pattern, and return whether its program came from the file."""
    assert lazy_regex.compile(*KEY).search("the color 7")["word"] == "color"
    return precompiled._digest(KEY) in precompiled._stored_programs()


def test_a_precompiled_pattern_is_not_compiled_again(stored, monkeypatch):
    compiled, compile_ = [], regex.compile
    monkeypatch.setattr(regex, "compile", lambda *key: compiled.append(key) or compile_(*key))
    assert is_loaded()
    assert KEY not in compiled


@pytest.mark.parametrize(
    "damage", [lambda data: b"", lambda data: data[:-9], lambda data: data[:-30] + bytes([data[-30] ^ 1]) + data[-29:]]
)
def test_a_damaged_file_is_ignored_and_not_rewritten(stored, damage):
    damaged = damage(stored.read_bytes())
    stored.write_bytes(damaged)
    assert not is_loaded()
    assert stored.read_bytes() == damaged


def test_programs_of_another_regex_version_are_ignored(stored, monkeypatch):
    monkeypatch.setattr(metadata, "version", lambda _: "0")  # `regex.__version__` stays the same
    assert not is_loaded()


def test_programs_that_another_python_stored_are_used(stored, monkeypatch):
    monkeypatch.setattr(marshal, "version", marshal.version + 1)
    assert is_loaded()


def test_patterns_work_without_the_metadata_of_regex(stored, monkeypatch):
    monkeypatch.setattr(metadata.Distribution, "discover", lambda **_: iter(()))
    assert not is_loaded()


@pytest.mark.parametrize("is_missing", [False, True])
def test_the_version_says_when_the_file_is_not_in_use(stored, is_missing):
    if is_missing:
        stored.unlink()
    assert ("python -m agendaparse.grammar.build_patterns" in run("--version").stdout) == is_missing


def test_the_file_may_be_missing(stored):
    stored.unlink()
    assert not is_loaded()
    assert not stored.exists()


def test_a_search_takes_a_position() -> None:
    pattern = lazy_regex.compile(r"\d+")
    assert pattern.search("item 12", 6).group() == "2"
    assert pattern.search("item") is None
