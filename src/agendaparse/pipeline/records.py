"""Turn the papers of a pack into records, and check them. `stages.run_stages` calls both steps.

Each returns a value and leaves its input unchanged.
"""

from collections.abc import Collection
from typing import NamedTuple

from agendaparse.document import DocumentLayout
from agendaparse.extractors.common.context import context_of
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.models import AgendaPack
from agendaparse.models.minute_links import MinutePosition
from agendaparse.pipeline.check import check_readings, checked
from agendaparse.pipeline.extract import build_pack, with_meeting_status
from agendaparse.pipeline.label import LabelledPack, label_pack
from agendaparse.pipeline.label_front import label_front
from agendaparse.pipeline.parts import ALL_PARTS
from agendaparse.pipeline.profile import with_profile_names
from agendaparse.pipeline.split import SplitPack
from agendaparse.pipeline.typed_labels import with_typed_labels


class Stages(NamedTuple):
    """The result of a parse, with the pages and the structure that it was read from.

    `reread` has the minutes whose decisions without a cue a language model chose.
    """

    layout: DocumentLayout
    labelled: LabelledPack
    pack: AgendaPack
    reread: Collection[MinutePosition] = ()


def read_papers(pack: SplitPack, earlier: LabelledPack | None = None) -> Stages:
    """Label each paper and extract its records. A paper that is unchanged since `earlier` is not labelled again."""
    parts = pack.parts or ALL_PARTS
    ctx = context_of(pack.layout)
    front = pack.front or label_front(pack.papers, pack.agenda, ctx)
    labelled = label_pack(pack.papers, front, parts, ctx, [known for known in (pack.labelled, earlier) if known])
    records = build_pack(pack.layout.source, labelled, pack.parts, (*pack.notes, *pack.diagnostics), ctx)
    checking = ctx.fresh()
    uncertain = checking.guarded(check_readings, records, labelled, checking) or ()
    if warnings := (*checking.diagnostics, *uncertain):  # a copy gives every record its origin again, so avoid it
        records = records.model_copy(update={"diagnostics": (*records.diagnostics, *warnings)})
    return Stages(pack.layout, labelled, records)


def check_pack(stages: Stages) -> Stages:
    """Apply the profile's names, mark what was called off or is private, derive what follows, and run the checks."""
    ctx = context_of(stages.layout)
    pack = with_profile_names(stages.pack, ctx)
    pack = ctx.guarded(with_meeting_status, pack, stages.labelled, ctx.fresh()) or pack
    if pack.minutes:
        from agendaparse.matching.derived import History, with_derived_values  # an agenda loads no rules for minutes

        pack = ctx.guarded(with_derived_values, pack, History()) or pack
    pack = with_exempt_flags(pack)  # not guarded: a result without its flags would pass private text on
    source = stages.layout.source
    pack = checked(pack, stages.labelled, ctx, stages.reread, is_excerpt=source.is_excerpt)
    return stages._replace(pack=with_typed_labels(pack, source.typed_labels))
