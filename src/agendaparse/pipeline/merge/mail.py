"""Parse a saved e-mail as a pack of several files."""

from collections.abc import Callable, Iterable
from itertools import chain

from agendaparse.errors import AgendaParseError, DamagedError, EncryptedError, NotAPdfError
from agendaparse.grammar.privacy.marks import marks_attachments, marks_mail
from agendaparse.grammar.sentences import sentences
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.pipeline.checks.quality import reassessed
from agendaparse.pipeline.merge.packs import merge_packs
from agendaparse.pipeline.merge.provenance import from_file
from agendaparse.readers.mail import MEDIA_TYPE, open_mail
from agendaparse.readers.source import Source

MAX_NOTE_WORDS = 100  # a longer text that is left out is reported


def parse_mail(source: Source, parse_file: Callable[[Source], AgendaPack]) -> AgendaPack:
    """Parse and merge the attachments of an e-mail.

    The text of a message is usually a covering note, so it is kept only if it has records or if nothing else has. An
    attachment that cannot be parsed becomes a diagnostic, unless nothing else is left.

    Args:
        source: The e-mail.
        parse_file: Parses one of its files.

    Returns:
        A pack whose `source` is the e-mail, and lists the files.
    """
    mail = open_mail(source)
    packs, errors = _parse_each(mail.attachments, parse_file)
    texts, text_errors = _parse_each(mail.texts, parse_file)
    notes: list[AgendaPack] = []
    for text in texts:
        if _has_records(text):
            packs.append(text)
        else:
            notes.append(text)
    if not packs and not mail.attachments:
        packs = notes
        notes = []
        errors = text_errors
    if not packs:
        raise errors[0] if errors else NotAPdfError.for_file(source.name, "is an empty e-mail")
    if len(packs) == 1:
        packs = [from_file(packs[0], packs[0].source.name or "message")]
    merged = merge_packs(packs, are_attachments=True)
    identity = {"name": source.name, "sha256": source.sha256, "media_type": MEDIA_TYPE}
    if mark := _mark_of(mail.subjects, notes):  # the result keeps it, so that its flags can be decided again
        identity["title"] = mark
    unread = [Diagnostic(code="content-not-read", message=str(error)) for error in errors]
    unread += filter(None, map(_long_note, notes))
    update = {
        "source": merged.source.model_copy(update={**identity, "files": merged.source.files or (merged.source,)}),
        "diagnostics": (*merged.diagnostics, *unread),
    }
    return reassessed(with_exempt_flags(merged.model_copy(update=update)))


def _mark_of(subjects: Iterable[str], notes: Iterable[AgendaPack]) -> str | None:
    """The subject, or the sentence of a covering note, that marks the attachments as private."""
    texts = (block.text for note in notes for section in note.sections for block in section.blocks)
    stated = (sentence for text in texts for _, sentence in sentences(text) if marks_attachments(sentence))
    return next(chain(filter(marks_mail, subjects), stated), None)


def _parse_each(
    files: Iterable[Source], parse_file: Callable[[Source], AgendaPack]
) -> tuple[list[AgendaPack], list[AgendaParseError]]:
    packs: list[AgendaPack] = []
    errors: list[AgendaParseError] = []
    for file in files:
        try:
            packs.append(parse_file(file))
        except (NotAPdfError, DamagedError, EncryptedError) as error:
            errors.append(error)
    return packs, errors


def _has_records(pack: AgendaPack) -> bool:
    has_minutes = any(minutes.items for minutes in pack.minutes)
    return bool(pack.agenda) or has_minutes or any(report.recommendations for report in pack.reports)


def _long_note(note: AgendaPack) -> Diagnostic | None:
    words = [word for section in note.sections for word in section.text.split()]
    if len(words) <= MAX_NOTE_WORDS:
        return None
    message = f"A message of {len(words)} words was left out as a covering note: “{' '.join(words[:8])} …”"
    return Diagnostic(code="content-not-read", severity="info", message=message)
