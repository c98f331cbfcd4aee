import pytest

from agendaparse.archive.storage.memory import MemoryStore


@pytest.fixture
def store():
    """An empty archive that keeps its records in memory. The rules of linking need no files."""
    return MemoryStore()
