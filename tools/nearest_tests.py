"""List the test files that `make precommit` runs: those of privacy, of the house styles, and of the changed files.

    python -m tools.nearest_tests [COMMIT]

A file has changed if it differs from that commit, by default HEAD, or if git does not track it yet.
"""

import argparse
import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePosixPath

from tools.folders import ROOT

PACKAGE = PurePosixPath("src/agendaparse")
HOUSE_STYLES = "tests/gate/test_floors.py"
# A test of privacy has one of these words in the name of its file or folder.
PRIVACY_WORDS = ("exempt", "exclusions", "priva", "hidden", "covers", "blackouts", "visible_text")
# The rules on words are also tested through the extractors that use them.
EXTRACTORS_OF_GRAMMAR = {
    "actions": ("minutes",),
    "applications": ("applications",),
    "attendance": ("minutes/attendance",),
    "debates": ("minutes/debate",),
    "decisions": ("minutes", "minutes/body"),
    "meetings": ("meeting", "agenda"),
    "names": ("membership", "minutes/attendance"),
    "numbers": ("agenda", "minutes/headings"),
    "reports": ("reports",),
    "tables": ("rag_tables", "work_plans"),
}


def changed_files(base: str) -> list[str]:
    """The paths that were added, edited, moved or deleted since a commit."""
    commands = (
        ["diff", "--name-only", "--no-renames", "-z", base],
        ["ls-files", "--others", "--exclude-standard", "-z"],
    )
    listed = (subprocess.check_output(["git", *command], cwd=ROOT, encoding="utf8") for command in commands)
    return [path for output in listed for path in output.split("\0") if path]


def privacy_tests() -> list[str]:
    """The files that test what is exempt, hidden or covered."""
    files = (_name_of(path) for path in ROOT.glob("tests/**/test_*.py"))
    return [file for file in files if any(word in file for word in PRIVACY_WORDS)]


def nearest_tests(changed: Iterable[str]) -> list[str]:
    """The test files that mirror some changed files."""
    found = set()
    for path in map(PurePosixPath, changed):
        if path.full_match("tests/**/test_*.py"):
            found.update([str(path)] if (ROOT / path).exists() else [])
        else:
            found.update(file for folder in _mirrors(path) for file in _tests_at_or_above(folder))
    return sorted(found)


def _mirrors(path: PurePosixPath) -> Iterator[str]:
    """The folders of `tests/` that would have the tests of a file. They need not exist."""
    if path.suffix == ".md" or path.parts[0] == "docs":
        yield "docs"
    elif path.is_relative_to(PACKAGE):
        folder = path.parent.relative_to(PACKAGE)
        yield str(folder) if folder.parts else "api"
        if folder.parent.name == "grammar":
            yield from (f"extractors/{name}" for name in EXTRACTORS_OF_GRAMMAR.get(folder.name, ()))
    elif path.parts[0] == "tests":
        yield str(path.parent.relative_to("tests"))
    elif path.parts[0] in ("fixtures", "tools"):
        yield str(path.parent)
    else:
        yield "project"


def _tests_at_or_above(name: str) -> list[str]:
    """The test files of a folder or, if it has none, of the nearest one above it. Subfolders mirror other code."""
    folder = PurePosixPath(name)
    for candidate in (folder, *folder.parents):
        if files := [_name_of(path) for path in (ROOT / "tests" / candidate).glob("test_*.py")]:
            return files
    return _tests_at_or_above("project")


def _name_of(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("base", nargs="?", default="HEAD", metavar="COMMIT")
    files = {HOUSE_STYLES, *privacy_tests(), *nearest_tests(changed_files(parser.parse_args().base))}
    print(*sorted(files), sep="\n")


if __name__ == "__main__":
    main()
