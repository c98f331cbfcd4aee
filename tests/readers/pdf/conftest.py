"""Fixtures for the tests of the PDF reader."""

import pytest

from agendaparse.readers.pdf import compiled_scanner as compiled


@pytest.fixture(params=["compiled", "python"])
def both_scanners(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Run a test with the C reader and with the Python reader."""
    if request.param == "python":
        monkeypatch.setattr(compiled, "library", lambda: None)
    elif compiled.library() is None:
        pytest.skip("installed without a compiler")
