import ast
import re
import shlex
import sys
import tomllib
from importlib import metadata

import pytest
from packaging.requirements import Requirement

import agendaparse
from agendaparse.archive.open import archive_needed
from agendaparse.utils.extras import how_to_install, import_pandas, install_command
from tests.support.source_files import source_nodes
from tools.folders import ROOT

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf8"))["project"]


def requirements(extra):
    for requirement in PROJECT["optional-dependencies"][extra]:
        if nested := re.fullmatch(r"agendaparse\[(\w+)\]", requirement):
            yield from requirements(nested[1])
        elif ";" not in requirement:
            yield requirement


@pytest.mark.extended
def test_each_command_in_a_message_installs_what_pyproject_lists():
    functions = ("install_command", "how_to_install")
    calls = [node for _, node in source_nodes(ast.Call) if getattr(node.func, "id", "") in functions]
    assert calls
    for extra in {call.args[0].value for call in calls if isinstance(call.args[0], ast.Constant)}:
        assert sorted(shlex.split(install_command(extra))[2:]) == sorted(requirements(extra))


def test_the_pandas_extra_is_enough_for_the_frames_of_a_pack():
    assert set(requirements("archive")) < set(requirements("pandas"))


@pytest.mark.parametrize(
    ("python", "machine", "required"),
    [("3.14", "x86_64", True), ("3.14", "AMD64", True), ("3.15", "x86_64", True), ("3.14", "riscv64", False)],
)
def test_pystemmer_is_required_only_where_it_has_wheels(python, machine, required):
    (stemmer,) = [Requirement(line) for line in PROJECT["optional-dependencies"]["archive"] if "pystemmer" in line]
    assert stemmer.marker.evaluate({"python_version": python, "platform_machine": machine}) is required


def test_a_clone_that_is_not_installed_names_the_extra(monkeypatch):
    monkeypatch.setattr(metadata.Distribution, "discover", lambda **_: iter(()))
    assert install_command.__wrapped__("ocr") == 'pip install ".[ocr]"'


def test_the_advice_names_the_extra_before_its_packages():
    assert re.search(r'pip install "\.\[pandas\]".*"pandas>=', how_to_install("pandas"))


@pytest.mark.parametrize("released", [ImportError, agendaparse.UsageError])
def test_a_missing_extra_has_both_released_classes(released, monkeypatch):
    monkeypatch.setitem(sys.modules, "pandas", None)
    with pytest.raises(released, match=r'Run: pip install "pandas>=[\d.]+"$'), archive_needed():
        import_pandas()
    with pytest.raises(released, match="extra `archive`"), archive_needed():
        raise ModuleNotFoundError(name="pyarrow")


def test_no_extra_is_recommended_for_a_missing_standard_module():
    with pytest.raises(ImportError, match=r"built without \(_zstd\)") as raised, archive_needed():
        raise ModuleNotFoundError(name="_zstd")
    assert "extra" not in f"{raised.value} {raised.value.remedy}"


def test_the_command_is_quoted_for_any_shell():
    assert install_command("ocr") == 'pip install "numpy>=2.6" "opencv-python-headless>=5"'


def test_no_message_installs_agendaparse_by_name():
    by_name = re.compile(r"pip install (?:-U )?['\"]?agendaparse")
    assert [path.name for path in (ROOT / "src").rglob("*.py") if by_name.search(path.read_text("utf8"))] == []


def test_the_package_reports_the_version_it_is_built_with():
    assert agendaparse.__version__ == PROJECT["version"]
