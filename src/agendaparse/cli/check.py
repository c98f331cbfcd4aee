"""The `agendaparse check` command."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Unpack

import typer

from agendaparse.cli.model import ModelOptions, reporting_reader, with_model_options
from agendaparse.cli.options import CorrectionsOption, OcrOption, PasswordOption, ProfileOption, load_profile
from agendaparse.cli.output import (
    BomOption,
    Output,
    OutputOption,
    TextFormatOption,
    choose_output,
    exit_codes,
    write_rows,
)
from agendaparse.cli.reading import ParseOptions, reporting_unmatched, reporting_unused
from agendaparse.cli.shell import quote
from agendaparse.display.console import escape_controls, print_message
from agendaparse.errors import AgendaParseError
from agendaparse.exporters.output_files.paths import check_output

if TYPE_CHECKING:
    from agendaparse.inspection.check_report import CheckReport
    from agendaparse.models import AgendaPack
    from agendaparse.profiles import Profile

_COLUMNS = ("source", "council", "reasons", "coverage", "error")
_CHANGE_COLUMNS = ("source", "page", "change", "fact", "subject", "before", "after")


@with_model_options
def check(
    sources: Annotated[
        list[str], typer.Argument(metavar="SOURCE", help="An archive, papers, folders, or JSON written by `parse`.")
    ],
    format: TextFormatOption = None,
    output: OutputOption = None,
    bom: BomOption = False,
    review: Annotated[
        Path | None,
        typer.Option("--review", metavar="DIR", help="Write a review page for the worst paper of each group."),
    ] = None,
    password: PasswordOption = None,
    ocr: OcrOption = None,
    profile: ProfileOption = None,
    corrections: CorrectionsOption = None,
    compare: Annotated[
        bool, typer.Option("--compare", help="List the facts that the profile gains, loses and changes.")
    ] = False,
    **model_options: Unpack[ModelOptions],
) -> None:
    """List the papers whose results need review, worst first.

    Papers of one council with the same main reason form one group, shown with its worst example. The csv, json and
    jsonl formats list every paper that needs review. Papers are parsed first; archives and JSON are only read.
    In an archive, minutes that lack something which the council's other minutes have are listed first.

    \b
    Examples:
      agendaparse check archive
      agendaparse check archive --review to-check/      one review page for each group
      agendaparse check archive -o to-check.csv         one row for each paper
      agendaparse check minutes/ pack.pdf parsed.jsonl
      agendaparse check minutes/ --profile council.toml --compare
    """  # noqa: D301 (click needs the \b character itself)
    with (
        exit_codes(),
        reporting_reader(model_options) as reader,
        reporting_unmatched() as unmatched,
        reporting_unused(corrections) as given,
    ):
        from agendaparse.inspection.triage.collect import check as check_sources

        target, output_format = choose_output(output, format, "text", bom=bom, sources=[*sources, corrections, profile])
        if review is not None:
            check_output(review, "folder")
        options = ParseOptions(
            password=password, ocr=ocr, corrections=given, profile=load_profile(profile), reader=reader,
            unmatched=unmatched,
        )  # fmt: skip
        parser, compared = (partial(_parse_with, options), options.profile) if compare else (options.parse, None)
        reviewer = partial(_review_with, options, corrections) if corrections else None
        report = check_sources(
            *sources, parser=parser, password=password, profile=compared, compare=compare, reviewer=reviewer
        )
        with target.open_single("check.txt" if output_format == "text" else f"check.{output_format}") as stream:
            if output_format == "text":
                stream.write(escape_controls(f"{report}\n{'' if review else _next_steps(report, sources)}"))
            elif report.comparison is not None:
                changes = ([getattr(change, name) for name in _CHANGE_COLUMNS] for change in report.comparison.changes)
                write_rows(stream, _CHANGE_COLUMNS, changes, output_format)
                print_message("\n\n".join(report.notes))
            else:
                rows = (
                    [*(getattr(paper, name) for name in _COLUMNS), [finding.message for finding in paper.findings]]
                    for paper in report.needing_review
                )
                write_rows(stream, (*_COLUMNS, "findings"), rows, output_format)
        if review is not None:
            _write_reviews(report, Output(f"{review}/", "html"))


def _parse_with(options: ParseOptions, path: str, profile: Profile | None) -> AgendaPack:
    return replace(options, profile=profile, unmatched=None).parse(path)


def _review_with(options: ParseOptions, corrections: Path, path: str) -> str:
    """A page that has the corrections as its own changes, so that its next file has them too."""
    from agendaparse.corrections import load_corrections
    from agendaparse.inspection.review.write import review

    pack = replace(options, corrections=None, unmatched=None).parse(path)
    return review(path, pack=pack, password=options.password, corrections=load_corrections(corrections))


def _next_steps(report: CheckReport, sources: list[str]) -> str:
    group = next((group for group in report.groups if group.papers[0].error is None), None)
    if group is None:
        return ""
    return (
        f"\nWhat a reason means:       agendaparse explain {group.reason}\n"
        f"Compare with the pages:    agendaparse check {quote(*sources)} --review to-check/\n"
        "Use a language model too:  add --model NAME --model-url URL to parse, batch or check\n"
    )


def _write_reviews(report: CheckReport, folder: Output) -> None:
    examples = [group.papers[0] for group in report.groups if group.papers[0].review is not None]
    names = [paper.source.partition("::")[0] for paper in examples]  # the member's name, for a file in a zip file
    for paper, path in zip(examples, folder.paths_for(names, "-review.html"), strict=True):
        assert paper.review is not None
        try:
            page = paper.review()
        except AgendaParseError as error:  # the paper has moved since it was parsed
            print_message(f"No review page for {paper.source!r}: {error}")
            continue
        folder.write(page, path)
        print_message(f"Wrote {path}")
