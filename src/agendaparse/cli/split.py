"""`agendaparse sections --split`, which saves each paper of a pack as a PDF."""

import os
from pathlib import Path

from agendaparse.display.console import print_message
from agendaparse.errors import SourceError
from agendaparse.exporters.pdf import SavedPdf, file_names, save_each
from agendaparse.models import AgendaPack
from agendaparse.models.navigation import file_of, parsed_file
from agendaparse.readers import PDF
from agendaparse.readers.source import open_source


def save_papers(file: str, pack: AgendaPack, folder: Path, *, password: str | None, overwrite: bool) -> None:
    """Save the papers of a pack in a folder, and report each on standard error."""
    targets = {folder / name: [section] for name, section in file_names(pack).items()}
    if any(part.media_type == PDF for part in pack.source.files):  # an e-mail, whose other attachments cannot be saved
        for path, (section,) in list(targets.items()):
            if parsed_file(pack, file_of(section)).media_type != PDF:
                print_message(f"{section.title or section.kind!r} is not in a PDF, so it is not saved.")
                del targets[path]
    try:
        for saved in save_each([open_source(file)], pack, targets, password=password, overwrite=overwrite):
            _report(saved)
    except SourceError as error:
        if overwrite or not any(map(os.path.lexists, targets)):
            raise
        remedy = f"{error.remedy} Add --overwrite to replace the papers that were saved."
        raise SourceError(str(error), remedy=remedy) from error


def _report(saved: SavedPdf) -> None:
    print_message(f"Saved {saved.path}")
    for page in saved.shared_pages:
        print_message(f"Page {page} is shared with another paper, so {saved.path.name} shows a part of that too.")
    for page in saved.picture_pages:
        print_message(f"Page {page} may hide something, so it was saved as a picture.")
