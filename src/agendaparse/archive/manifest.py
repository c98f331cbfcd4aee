"""The documented import path of `vacuum`, which is implemented in `archive.storage.manifest`."""

from agendaparse.archive.storage.manifest import vacuum

__all__ = ["vacuum"]
