"""Compare the words of `to_markdown()` and `chunks()` with those that Poppler's `pdftotext` finds.

    python -m tools.benchmark.text_coverage [--show] [WORD...]

It reads the fixtures and every born-digital PDF of the accuracy gate, or those with a WORD in their name or suite.
The exit code is 1 if a paper has under 98 % of its words or has a passage twice.
"""

import argparse
import html
import re
import subprocess
import unicodedata
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from agendaparse.api import parse_layout
from agendaparse.document import DocumentLayout, Table
from agendaparse.document.texts import blocks_in
from agendaparse.models import AgendaPack
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from tools.accuracy.papers import fixture_papers, papers

MIN_COVERAGE = 0.98
PASSAGE_WORDS = 12  # a run of this many words is a passage
FRAGMENT_CHARS = 2  # Poppler gives slanted text in pieces of up to this length
HIDDEN_TEXT = {  # papers in which Poppler reads text that the parser leaves out on purpose
    "white-words": "white text on a white page",
    "line-numbers-in-the-margin": "line numbers",
    "garelochhead-minutes-2020-06-16": "a table is drawn whole on each of three pages, and clipped to a third",
}
_WORD = re.compile(r"[^\W_]+")


@dataclass(frozen=True)
class Coverage:
    """How one output compares with `pdftotext`."""

    expected: int
    missing: Counter[str]
    repeated: list[str]

    @property
    def share(self) -> float:
        return 1 - self.missing.total() / self.expected if self.expected else 1.0

    @property
    def passes(self) -> bool:
        return self.share >= MIN_COVERAGE and not self.repeated


def words(text: str) -> list[str]:
    return _WORD.findall(unicodedata.normalize("NFKC", text).casefold())


def measure(path: Path) -> dict[str, Coverage] | None:
    """The coverage of the Markdown and of the chunks; None for a scan."""
    document = read(open_source(path), ocr=False)
    if document.text_layer != "native":
        return None
    laid = lay_out_pack(document)
    pack = parse_layout(laid)
    reference = Counter(words(_poppler_text(path)))
    expected = reference - Counter(words(" ".join(_furniture_and_struck(laid))))
    watermarks = " ".join(one.text for page in laid.pages for one in page.furniture if one.kind == "watermark")
    for word in [word for word in expected if len(word) <= FRAGMENT_CHARS and word in watermarks.casefold()]:
        del expected[word]  # Poppler breaks slanted text into fragments
    headers = Counter(words(" ".join(_header_rows(laid))))
    outputs = {"markdown": pack.to_markdown(), "chunks": _chunk_text(pack)}
    return {name: compare(reference, expected, headers, words(text)) for name, text in outputs.items()}


def _poppler_text(path: Path) -> str:
    """The words inside the crop box of each page. Without `-bbox`, `pdftotext` also prints those outside it."""
    command = ["pdftotext", "-cropbox", "-bbox", str(path), "-"]
    markup = subprocess.run(command, capture_output=True, check=True).stdout.decode(errors="replace")
    return html.unescape(" ".join(re.findall(r"<word [^>]*>([^<]*)</word>", markup)))


def _furniture_and_struck(laid: DocumentLayout) -> Iterator[str]:
    for page in laid.pages:
        yield from (piece.text for piece in page.furniture)
        yield from (text for block in blocks_in(page.items) for text in block.struck)


def _header_rows(laid: DocumentLayout) -> Iterator[str]:
    """Rows at the top of a table that were also at the top of the table before it."""
    before: list[str] = []
    for table in (item for page in laid.pages for item in page.items if isinstance(item, Table)):
        top = [" ".join(cell.text for cell in row) for row in table.rows[:4]]
        yield from (row for row in top if row in before)
        before = top


def _chunk_text(pack: AgendaPack) -> str:
    """The text of all chunks. A header row that a chunk repeats is left out."""
    tables = [block.table for section in pack.sections for block in section.blocks if block.table]
    allowed = Counter(" | ".join(table.columns).strip() for table in tables if table.columns)
    lines = []
    for line in (line.strip() for chunk in pack.chunks() for line in chunk.text.splitlines()):
        if line in allowed:
            allowed[line] -= 1
        if allowed.get(line, 0) >= 0:
            lines.append(line)
    return "\n".join(lines)


def compare(reference: Counter[str], expected: Counter[str], headers: Counter[str], found: list[str]) -> Coverage:
    counts = Counter(found)
    missing = _without_repairs(expected - counts - headers, counts - reference, found)
    return Coverage(expected.total(), missing, list(_repeated(found, counts - reference)))


def _without_repairs(missing: Counter[str], surplus: Counter[str], found: list[str]) -> Counter[str]:
    """Leave out words that the output has with other spacing, or with a ligature restored: "mee ng" as "meeting".

    Such a word is part of the words that only the output has. Each letter of these excuses one missing letter.
    """
    repaired = "".join(word for word in found if word in surplus)
    letters = Counter("".join(surplus.elements()))
    left: Counter[str] = Counter()
    for word in sorted(missing.elements(), key=len, reverse=True):
        if word in repaired and Counter(word) <= letters:
            letters -= Counter(word)
        else:
            left[word] += 1
    return left


def _repeated(found: list[str], surplus: Counter[str]) -> Iterator[str]:
    """Passages that are in the output twice, although the page does not have their words that often."""
    found = [word for word in found if len(word) > 1]  # the letters of a label that is set along a curve
    passages = Counter(zip(*(found[start:] for start in range(PASSAGE_WORDS)), strict=False))
    return (" ".join(passage) for passage, count in passages.items() if count > 1 and not Counter(passage) - surplus)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("words", nargs="*")
    parser.add_argument("--show", action="store_true", help="print the missing words and repeated passages")
    options = parser.parse_args()
    pdfs = [one for one in (*fixture_papers(), *papers()) if one.path.suffix == ".pdf" and one.suite != "not-papers"]
    chosen = [one for one in pdfs if not options.words or any(w in f"{one.suite} {one.name}" for w in options.words)]
    results: list[Coverage] = []
    for paper in chosen:
        if reason := next((reason for name, reason in HIDDEN_TEXT.items() if name in paper.name), None):
            print(f"left out ({reason}): {paper.name}")
            continue
        outputs = measure(paper.path)
        if outputs is None:
            continue
        worst = min(outputs.values(), key=lambda one: (one.passes, one.share))
        results.append(worst)
        if not worst.passes:
            print(f"{worst.share:7.2%} {len(worst.repeated):4} repeated  {paper.path}", flush=True)
            if options.show:
                print("        ", worst.missing.most_common(25), worst.repeated[:1])
    failed = sum(not one.passes for one in results)
    share = 1 - sum(one.missing.total() for one in results) / max(1, sum(one.expected for one in results))
    print(f"{len(results)} PDFs, {share:.2%} of their words; {failed} below {MIN_COVERAGE:.0%} or with a passage twice")
    return 1 if failed else 0


if __name__ == "__main__":
    raise SystemExit(main())
