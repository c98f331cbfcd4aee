"""The profiles that an archive keeps, so that a run without one parses each paper as before."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import TYPE_CHECKING

from agendaparse.archive.storage.folder import Store
from agendaparse.errors import UsageError

if TYPE_CHECKING:
    from agendaparse.profiles import Profile


def store_profile(store: Store, profile: Profile) -> None:
    """Keep a profile under its digest. The state of linking has its `people`."""
    content = profile.model_dump_json(exclude={"people"}, exclude_defaults=True)
    store.write(f"profiles/{profile.digest}.json", content.encode(), flush=True)


def stored_profiles(store: Store) -> dict[str, Profile]:
    """Return the profiles of an archive by their digests, except any that is damaged."""
    profiles = {}
    for name in store.names("profiles"):
        from agendaparse.profiles import as_profile  # slow to import, and most archives have none

        with suppress(ValueError, UsageError):
            profiles[name.removeprefix("profiles/").removesuffix(".json")] = as_profile(json.loads(store.read(name)))
    return profiles
