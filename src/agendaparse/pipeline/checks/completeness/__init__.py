"""Evidence that a paper was parsed badly, found by comparing its records with its full text.

These checks use only the finished pack. Their patterns are deliberately broader and simpler than the parser's: they
look for the wording of a fact, and report it if no record accounts for it.
"""

from collections.abc import Collection, Sequence

from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.models.minute_links import MinutePosition, in_minutes
from agendaparse.pipeline.checks.completeness.actions import check_actions
from agendaparse.pipeline.checks.completeness.applications import check_forms
from agendaparse.pipeline.checks.completeness.attendance import check_attendees
from agendaparse.pipeline.checks.completeness.decisions import check_decisions
from agendaparse.pipeline.checks.completeness.figures import check_figures
from agendaparse.pipeline.checks.completeness.findings import about
from agendaparse.pipeline.checks.completeness.front_sheet import check_front_sheet
from agendaparse.pipeline.checks.completeness.listed_applications import check_listed_applications
from agendaparse.pipeline.checks.completeness.minutes import check_minutes_outline
from agendaparse.pipeline.checks.completeness.motions import check_motions
from agendaparse.pipeline.checks.completeness.papers import check_papers
from agendaparse.pipeline.checks.completeness.parts import check_parts
from agendaparse.pipeline.checks.completeness.payments import check_payment_tables, check_payments
from agendaparse.pipeline.checks.completeness.printed import Blocks, with_blocks
from agendaparse.pipeline.checks.completeness.reports import check_report
from agendaparse.pipeline.checks.completeness.scales import check_scales
from agendaparse.pipeline.checks.completeness.tables import check_tables


def check_completeness(
    pack: AgendaPack, earlier: Sequence[Diagnostic] = (), reread: Collection[MinutePosition] = ()
) -> list[Diagnostic]:
    """Report text that should have given a record, records that lack a field, and implausible values.

    Args:
        pack: The pack as extracted.
        earlier: The findings of other checks. A table that they report is not reported again.
        reread: The minutes whose decisions without a cue a language model chose.
    """
    found = [*check_papers(pack), *check_front_sheet(pack)] if pack.parts is None else []
    for index, (minutes, blocks) in enumerate(with_blocks(pack.minutes, pack.sections, "minutes")):
        own = about(
            "minutes",
            check_minutes_outline(minutes, blocks),
            check_attendees(minutes, blocks),
            check_decisions(minutes, blocks, {item for owner, item in reread if owner == index}),
            check_listed_applications(minutes, blocks),
            check_motions(minutes, blocks, is_read_twice=_has_items_of_model(blocks, pack)),
            check_actions(minutes, blocks),
            check_payments(minutes, blocks),
        )
        found += in_minutes(index, own)
    for report, blocks in with_blocks(pack.reports, pack.sections, "report"):
        found += about("reports", check_report(report, blocks))
    found += [
        diagnostic for paper in pack.sections if paper.kind != "minutes" for diagnostic in check_payment_tables(paper)
    ]
    found += check_scales(pack)
    found += check_figures(pack)
    found += check_tables(pack)
    if pack.parts is None:
        found += about("reports", check_forms(pack))
        tables = (diagnostic for diagnostic in earlier if diagnostic.code == "table-unclaimed")
        reported = {(table.part, where.page) for table in tables for where in table.where}
        found += [lost for lost in check_parts(pack) if reported.isdisjoint((lost.part, w.page) for w in lost.where)]
    return found


def _has_items_of_model(blocks: Blocks, pack: AgendaPack) -> bool:
    """Whether the paper with these blocks has its items from a language model."""
    return any(paper.blocks is blocks and "items" in paper.model.parts for paper in pack.sections if paper.model)
