"""Whether OCR is installed."""

import sys
from types import ModuleType

import pytest

from agendaparse.readers.scan.availability import ocr_missing


@pytest.mark.parametrize(("module", "is_missing"), [(ModuleType("cv2"), False), (None, True)])
def test_a_module_that_another_thread_is_importing_is_installed(monkeypatch, module, is_missing):
    monkeypatch.setitem(sys.modules, "cv2", module)
    assert ("cv2" in (ocr_missing() or "")) == is_missing
