"""Generated pages are current, and the files that a page names exist."""

import importlib.util
import pydoc
import runpy
import sys

import pytest
import regex

from agendaparse import models
from agendaparse.cli import app
from agendaparse.models.common import Model
from tools.folders import ROOT


def test_diagnostics_page_is_current() -> None:
    path = ROOT / "docs" / "make_diagnostics.py"
    spec = importlib.util.spec_from_file_location("make_diagnostics", path)
    assert spec
    assert spec.loader
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    assert (ROOT / "docs" / "diagnostics.md").read_text("utf8") == module.page(), (
        "run `python docs/make_diagnostics.py`"
    )


def test_generated_parts_of_pages_are_current() -> None:
    regenerated = runpy.run_path(str(ROOT / "docs" / "make_reference.py"))["regenerated"]
    for page in (ROOT / "docs").rglob("*.md"):
        text = page.read_text("utf8")
        assert text == regenerated(text), f"{page.name}: run `python docs/make_reference.py`"


def test_help_describes_every_field_of_every_model() -> None:
    classes = [value for value in vars(models).values() if isinstance(value, type) and issubclass(value, Model)]
    for model in classes:
        for name, field in model.model_fields.items():
            assert field.description, f"{model.__name__}.{name}"
            assert f"{name}: {field.description}" in model.__doc__
    assert "to: Body recommended to" in pydoc.render_doc(models.Resolution)


@pytest.mark.parametrize(
    "page",
    [
        "README.md",
        "CONTRIBUTING.md",
        *(path.relative_to(ROOT).as_posix() for path in sorted((ROOT / "docs").rglob("*.md"))),
    ],
)
def test_files_named_in_a_page_exist(page: str) -> None:
    text = (ROOT / page).read_text("utf8")
    files = regex.findall(r"(?:[\w-]+/)+[\w-]+\.(?:py|[ch])\b", text)
    files += regex.findall(r"\]\(([^)#:]+)(?:#[^)]*)?\)", text)
    modules = [name.replace(".", "/") for name in regex.findall(r"python -m ([\w.]+)", text)]
    folders = (ROOT, (ROOT / page).parent, ROOT / "docs", ROOT / "src", ROOT / "src/agendaparse")
    for name in [*files, *(name for name in modules if name.split("/")[0] not in sys.stdlib_module_names)]:
        found = [folder / (name + end) for folder in folders for end in ("", ".py") if (folder / (name + end)).exists()]
        assert found, f"{page} names {name}"


def test_commands_can_be_pasted_into_any_shell() -> None:
    """cmd.exe has no single quotes, no # comments, and no quotation over several lines."""
    pages = [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")]
    text = "\n".join(page.read_text("utf8") for page in pages)
    commands = regex.findall(r"(?m)^\$ (.*)", text) + regex.findall(r"`((?:agendaparse|pip|python) [^`]*)`", text)
    commands += "".join(regex.findall(r"(?s)```sh\n(.*?)```", text)).splitlines()
    for command in app.registered_commands:
        commands += regex.findall(r"(?m)^ +(\S.*?)(?:  |$)", command.callback.__doc__.partition("Examples:")[2])
    assert len(commands) > 100
    assert not [one for one in commands if regex.search(r"""['"#]|^export |\\$""", regex.sub(r'"[^"$]*"', "", one))]
