"""Load the stored result of a file that is being linked."""

from agendaparse.archive.inputs.source_url import with_url
from agendaparse.archive.linking.files import StoredFile
from agendaparse.archive.storage.folder import Store
from agendaparse.models import AgendaPack


def load_result(store: Store, file: StoredFile) -> AgendaPack | None:
    """Return the stored result of a file, or None if that is damaged."""
    try:
        return with_url(store.read_pack(file.json), file.row["source"] or "")
    except OSError, ValueError:
        return None
