"""The councils that the user has named outlast the loss of the linking state, or of its copy."""

import pytest

from agendaparse.archive.linking.state import LinkState, protect_names
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import LINK_STATES
from tests.archive.small import ELMBURY


@pytest.fixture
def store(tmp_path):
    store = open_store(tmp_path, create=True)
    LinkState(chunks=["c1"], councils=[ELMBURY]).save(store)
    return store


def state_file(store):
    return store.local / max(store.names(LINK_STATES))


@pytest.mark.parametrize(
    ("damage", "chunks"),
    [(lambda path: None, ["c1"]), (lambda path: path.unlink(), []), (lambda path: path.write_text("{"), [])],
    ids=["intact", "deleted", "truncated"],
)
def test_the_names_are_restored_only_if_the_state_is_lost(store, damage, chunks):
    damage(state_file(store))
    protect_names(store)
    state = LinkState.load(store)
    assert (state.councils, state.chunks) == ([ELMBURY], chunks)


def test_a_lost_copy_is_made_again(store):
    (copy,) = (path for path in store.local.rglob("*.json") if '"state"' in path.read_text())
    copy.unlink()
    protect_names(store)
    state_file(store).unlink()
    protect_names(store)
    assert LinkState.load(store).councils == [ELMBURY]
