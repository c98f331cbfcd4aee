"""The build hook adds the precompiled patterns to the wheel, and builds without them if that fails."""

import sys
from unittest.mock import Mock

import pytest

from tools.folders import ROOT

pytest.importorskip("hatchling")

from hatch_build import CustomBuildHook

pytestmark = pytest.mark.extended


@pytest.mark.parametrize("error", [None, TypeError("a new version of regex")])
def test_a_failure_to_compile_the_patterns_is_a_warning(error, monkeypatch, tmp_path):
    monkeypatch.setattr(sys, "path", list(sys.path))
    monkeypatch.setattr("agendaparse.grammar.build_patterns.build_patterns", Mock(side_effect=error))
    app = Mock()
    build_data = {"force_include": {}}
    hook = CustomBuildHook(str(ROOT), {}, None, None, str(tmp_path), "wheel", app)
    hook.initialize("standard", build_data)
    hook.finalize("standard", build_data, "")
    if error:
        assert build_data["force_include"] == {}
        assert "a new version of regex" in app.display_warning.call_args.args[0]
    else:
        (included,) = build_data["force_include"].values()
        assert included.endswith("patterns.bin")
        app.display_warning.assert_not_called()
