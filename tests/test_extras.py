import re
import tomllib

import pytest

import agendaparse
from agendaparse.extras import EXTRAS, install_command
from tests.conftest import ROOT

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf8"))["project"]


def requirements(extra):
    for requirement in PROJECT["optional-dependencies"][extra]:
        if nested := re.fullmatch(r"agendaparse\[(\w+)\]", requirement):
            yield from requirements(nested[1])
        else:
            yield requirement


@pytest.mark.parametrize("extra", EXTRAS)
def test_an_extra_lists_what_pyproject_does(extra):
    assert EXTRAS[extra] == tuple(requirements(extra))


def test_the_command_is_quoted_for_any_shell():
    assert install_command("ocr") == 'pip install "numpy>=2" "opencv-python-headless>=4.11"'


def test_no_message_installs_agendaparse_by_name():
    by_name = re.compile(r"pip install (?:-U )?['\"]?agendaparse")
    assert [path.name for path in (ROOT / "src").rglob("*.py") if by_name.search(path.read_text("utf8"))] == []


def test_the_package_reports_the_version_it_is_built_with():
    assert agendaparse.__version__ == PROJECT["version"]
