"""The settings that Ray gets. These tests use a stand-in, and cannot import Ray itself."""

import os
import sys
from types import SimpleNamespace

import pytest

from agendaparse import SourceError, UsageError
from agendaparse.batch import engines

CONSTANTS = "ray._private.ray_constants"
UPLOAD = "RAY_ENABLE_UV_RUN_RUNTIME_ENV"
HOOK = "ray._private.auto_init_hook"


class StandIn:
    """Like Ray, it reads the variables once, when it is imported."""

    def __init__(self, monkeypatch):
        self._monkeypatch = monkeypatch
        self.constants = self.hook = self.error = self.options = None
        self.is_connected = False

    def load(self, name="ray"):
        if self.constants is None:
            self.constants = SimpleNamespace(**{UPLOAD: os.environ.get(UPLOAD, "1") == "1"})
            self._monkeypatch.setitem(sys.modules, CONSTANTS, self.constants)
            self.hook = SimpleNamespace(enable_auto_connect=os.environ.get("RAY_ENABLE_AUTO_CONNECT") != "0")
            self._monkeypatch.setitem(sys.modules, HOOK, self.hook)
        return self

    def init(self, **options):
        if self.error or self.is_connected:
            raise self.error or RuntimeError("Maybe you called ray.init twice by accident?")
        self.options = options
        self.uploads_folder = getattr(self.constants, UPLOAD)
        self.is_connected = True

    def is_initialized(self):
        return self.is_connected

    def shutdown(self):
        self.is_connected = False

    def cluster_resources(self):
        return {"CPU": 3}

    def remote(self, **_):
        return lambda function: function


@pytest.fixture
def ray(monkeypatch):
    stand_in = StandIn(monkeypatch)
    monkeypatch.setitem(sys.modules, "ray", None)
    monkeypatch.setitem(sys.modules, CONSTANTS, None)
    monkeypatch.setitem(sys.modules, HOOK, None)
    monkeypatch.setattr(engines, "import_module", stand_in.load)
    monkeypatch.setattr(os, "environ", {})  # the real environment stays as it is
    return stand_in


@pytest.mark.parametrize(
    ("cluster", "variable"),
    [(None, None), ("", None), (None, ""), (None, "local"), ("auto", "local"), ("local", "head.invalid:6379")],
)
def test_no_cluster_is_started(ray, cluster, variable):
    os.environ.update({} if variable is None else {"RAY_ADDRESS": variable})
    with pytest.raises(UsageError, match="needs a running cluster") as raised:
        engines.make_engine("ray", workers=3, cluster=cluster)
    assert "leave out --engine" in raised.value.remedy
    assert ray.options is None


@pytest.mark.parametrize("is_imported", [False, True])
@pytest.mark.parametrize(
    ("cluster", "variable", "address"),
    [("head.invalid:1", "local", "head.invalid:1"), ("auto", "", "auto"), (None, "head.invalid:2", "head.invalid:2")],
)
def test_a_running_cluster_is_joined_and_gets_no_folder(ray, cluster, variable, address, is_imported):
    os.environ["RAY_ADDRESS"] = variable
    if is_imported:
        ray.load()
    engines.make_engine("ray", workers=3, cluster=cluster).close()
    assert ray.options == {"address": address, "log_to_driver": False}
    assert not ray.uploads_folder
    assert not ray.is_connected


def test_the_error_for_a_missing_cluster_points_to_the_default_engine(ray):
    ray.error = ConnectionError("refused")
    with pytest.raises(UsageError, match="refused") as raised:
        engines.make_engine("ray", cluster="auto")
    assert "leave out --engine" in raised.value.remedy


def test_the_programs_own_connection_is_used_and_left_open(ray):
    ray.is_connected = True
    engines.make_engine("ray", cluster="auto").close()
    assert ray.is_connected


@pytest.mark.parametrize("is_imported", [False, True])
def test_a_lost_connection_is_an_error_and_starts_no_cluster(ray, is_imported):
    if is_imported:
        ray.load()
    engine = engines.make_engine("ray", cluster="auto")
    ray.is_connected = False
    with pytest.raises(SourceError, match="was lost"):
        engine.submit(len, "next paper")
    assert not ray.hook.enable_auto_connect  # the connection may also go just after it was checked
