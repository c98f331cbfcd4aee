"""`make help` and `tools/README.md` name everything that there is."""

import re
import shutil
import subprocess

import pytest

from tools.folders import ROOT


@pytest.mark.skipif(not shutil.which("make") or not shutil.which("awk"), reason="needs make and awk")
def test_help_lists_every_target():
    declared = re.findall(r"^\.PHONY: (.*)", (ROOT / "Makefile").read_text("utf8"), re.MULTILINE)
    printed = subprocess.run(["make", "help"], cwd=ROOT, capture_output=True, text=True, check=True).stdout
    assert set(re.findall(r"^  (\S+) +\w", printed, re.MULTILINE)) == set(" ".join(declared).split())


def test_the_readme_links_to_every_tool():
    readme = (ROOT / "tools" / "README.md").read_text("utf8")
    tools = [path.name for path in (ROOT / "tools").iterdir() if path.name[0].islower()]
    assert "compare" in tools
    assert [name for name in tools if f"]({name})" not in readme] == []
