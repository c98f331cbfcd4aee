"""The corrections that an archive keeps, so that every later run applies them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Final

from agendaparse.archive.storage.folder import Store
from agendaparse.errors import SourceError

if TYPE_CHECKING:
    from agendaparse.corrections import Corrections

_FOLDER: Final = "corrections"


def update_corrections(
    store: Store, given: Mapping[str, Corrections], removed: Iterable[str] = ()
) -> dict[str, Corrections]:
    """Store corrections in place of earlier ones for the same papers. The caller must hold the archive's lock.

    Args:
        store: The archive.
        given: The new corrections, by the hash of their paper.
        removed: The hashes of papers that lose their corrections, unless new ones are given. Each keeps a file without
            changes, which tells later runs that the corrections were removed on purpose.

    Returns:
        All corrections of the archive, by the hash of their paper.

    Raises:
        SourceError: A stored file is damaged.
    """
    changed = {pack: _without_changes(pack) for pack in removed} | dict(given)
    for pack, saved in changed.items():
        name = corrections_name(pack)
        data = saved.model_dump_json(indent=1).encode()
        if not store.exists(name) or store.read(name) != data:
            store.write(name, data, flush=True)
    return {pack: changed.get(pack) or _read(store, pack) for pack in papers_with_corrections(store)}


def stored_corrections(store: Store, packs: Iterable[str]) -> dict[str, Corrections]:
    """Return the corrections that an archive keeps for some papers, by their hashes."""
    return {pack: _read(store, pack) for pack in packs if store.exists(corrections_name(pack))}


def corrections_name(pack: str) -> str:
    """Name of the stored corrections of a paper."""
    return f"{_FOLDER}/{pack}.json"


def papers_with_corrections(store: Store) -> list[str]:
    """Return the hashes of the papers that have a stored corrections file."""
    names = (name.removeprefix(f"{_FOLDER}/") for name in store.names(_FOLDER))
    return [name.removesuffix(".json") for name in names if name.endswith(".json")]


def _without_changes(pack: str) -> Corrections:
    from agendaparse.corrections import Corrections  # slow to import, and most runs have no corrections

    return Corrections(sha256=pack, changes=())


def _read(store: Store, pack: str) -> Corrections:
    from agendaparse.corrections import Corrections

    name = corrections_name(pack)
    try:
        return Corrections.model_validate_json(store.read(name))
    except ValueError as error:
        raise SourceError(
            f"The stored corrections in {store.path(name)!r} are damaged.",
            remedy="Delete that file, and give the paper's corrections again with --corrections.",
        ) from error
