"""Parse a saved e-mail as a pack of several files."""

from __future__ import annotations

from collections.abc import Callable

from agendaparse.checks.quality import reassessed
from agendaparse.errors import AgendaParseError, DamagedError, EncryptedError, NotAPdfError
from agendaparse.merge.packs import merge_packs
from agendaparse.merge.provenance import from_file
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.readers import Source
from agendaparse.readers.mail import MEDIA_TYPE, open_mail


def parse_mail(source: Source, parse_file: Callable[[Source], AgendaPack]) -> AgendaPack:
    """Parse and merge the attachments of an e-mail.

    The message itself is usually a covering note, so it is kept only if it has records or if nothing is attached. An
    attachment that cannot be parsed becomes a diagnostic, unless nothing else is left.

    Args:
        source: The e-mail.
        parse_file: Parses one of its files.

    Returns:
        A pack whose `source` is the e-mail, and lists the files.
    """
    mail = open_mail(source)
    packs: list[AgendaPack] = []
    errors: list[AgendaParseError] = []
    for file in [*mail.attachments, *filter(None, [mail.body])]:
        is_note = file is mail.body and bool(mail.attachments)
        try:
            pack = parse_file(file)
        except (NotAPdfError, DamagedError, EncryptedError) as error:
            errors += [] if is_note else [error]
        else:
            packs += [pack] if not is_note or pack.agenda or any(one.items for one in pack.minutes) else []
    if not packs:
        raise errors[0] if errors else NotAPdfError.for_bytes(source.head, source.name or None, "is an empty e-mail")
    merged = merge_packs(packs) if len(packs) > 1 else from_file(packs[0], packs[0].source.name or "message")
    identity = {"name": source.name, "sha256": source.sha256, "media_type": MEDIA_TYPE}
    unread = (Diagnostic(code="content-not-read", message=str(error)) for error in errors)
    update = {
        "source": merged.source.model_copy(update={**identity, "files": merged.source.files or (merged.source,)}),
        "diagnostics": (*merged.diagnostics, *unread),
    }
    return reassessed(merged.model_copy(update=update))
