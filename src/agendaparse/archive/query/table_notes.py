"""What to tell a user who reads a table that seems complete and is not."""

from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.tabular.table_names import NO_DECIDED_APPLICATIONS


def note_on_table(name: str, catalogue: Catalogue) -> str | None:
    """Say what a table leaves out and how to get it, or return None."""
    if name == "applications" and not catalogue.rows(name) and catalogue.rows("agenda_applications"):
        return NO_DECIDED_APPLICATIONS
    return None
