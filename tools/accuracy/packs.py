"""Score whether a paper in a pack gives what it gives alone, in the same form. This needs no gold facts.

    pdf        the files merged, with no bookmarks or stamps added
    markdown   each file converted by pymupdf4llm without OCR, with nothing between them
    text       the same with `pdftotext -layout -nopgbrk`
    word       the Markdown as .docx, with a page break between papers
    flowed     the Markdown typeset as one PDF, so that papers start in mid-page

A pack of the list has `papers`, each with a `file`, and optionally `pages` (first and last), a `kind` (reports or
minutes) and an `item`. A pack with a `front` gets a front sheet of its papers' titles.

The shares are of the papers that give their kind alone. `kept` is the mean share of a paper's facts that are unchanged,
0 if it is lost. `false` counts reports and minutes beyond those that the files give alone. A pack is faulty if it has a
lost, false or misfiled paper. Finding less in the papers alone fails too: the list's `alone` has each form's earlier
numbers of papers, facts and surplus records. The converters are needed only if --texts lacks a file.
"""

import hashlib
import json
import random
import re
import sys
from collections import Counter
from pathlib import Path

import agendaparse
from tools.accuracy import facts
from tools.accuracy.common import command_line, share
from tools.accuracy.pack_forms import FORMS, flowed, merged
from tools.converters import pdf_as_markdown, pdf_as_text

FROM_FRONT_SHEET = ("date", "committee", "council")  # a pack may supply these where the paper has none
SPARE_TITLES = ["Public questions", "Petitions", "Chair's announcements", "Urgent business", "Budget update (verbal)"]
PHRASE_WORDS = 5
MIN_PHRASES = 40  # a record with fewer of a paper's phrases has only taken its last lines
MIN_ALONE = 0.95  # share of the list's `alone` papers and facts that must still be found
DETAILS = (
    "false {false}; reports {found reports}/{reports}, minutes {found minutes}/{minutes}; "
    "item right {right}, none {none}, wrong {wrong}; "
    "flagged {faulty flagged}/{faulty} faulty packs, {sound flagged}/{sound} sound; "
    "alone {alone}/{listed} papers, {facts} facts, {surplus} surplus"
)


def front_sheet(pack):
    """An agenda of the papers' titles. A number that no paper has gets a spare title."""
    titles = {1: "Apologies for absence", 2: "Declarations of interest"}
    titles |= {int(paper["item"]): paper["title"] for paper in pack["papers"] if "title" in paper}
    spare = random.Random(pack["name"]).sample(SPARE_TITLES, len(SPARE_TITLES))
    items = [f"**{number}. {titles.get(number) or spare.pop()}**" for number in range(1, max(titles) + 2)]
    body, committee, date = pack["front"]
    summons = f"You are summoned to a meeting to be held in the Main Hall on {date} at 6.00 pm."
    return flowed([f"# {body}", f"# {committee}", summons, "# AGENDA", *items])


def converted(paper, folder):
    """A paper's Markdown and text, which are stored in a folder."""
    identity = json.dumps([paper.get(field) for field in ("file", "pages", "limit", "of")])
    markdown = folder / f"{hashlib.sha256(identity.encode()).hexdigest()[:12]}.md"
    text = markdown.with_suffix(".txt")
    folder.mkdir(parents=True, exist_ok=True)
    if not markdown.exists():
        markdown.write_text(pdf_as_markdown(paper["pdf"]), "utf8")
    if not text.exists():
        text.write_text(pdf_as_text(paper["pdf"], "-layout", "-nopgbrk"), "utf8")
    return {"md": markdown.read_text("utf8"), "txt": text.read_text("utf8")}


def load(pack, root, texts):
    """The pack's papers, each with its PDF, Markdown and text, and the phrases that no other paper has."""
    papers = [{"limit": pack.get("limit")} | paper for paper in pack["papers"]]
    for paper in papers:
        paper["pdf"] = merged([(root / paper["file"]).read_bytes()], paper.get("pages"), paper["limit"])
    if "front" in pack:
        papers.insert(0, {"file": "front sheet", "of": pack, "pdf": front_sheet(pack)})
    for paper in papers:
        paper.update(converted(paper, texts))
        paper["phrases"] = phrases([paper["md"], paper["txt"]])
    seen = Counter(phrase for paper in papers for phrase in paper["phrases"])
    return [paper | {"phrases": {phrase for phrase in paper["phrases"] if seen[phrase] == 1}} for paper in papers]


def phrases(value):
    """Every run of five words in a text or a record."""
    if isinstance(value, dict):
        value = list(value.values())
    if isinstance(value, list):
        return set().union(*map(phrases, value))
    words = re.findall(r"[a-z0-9]+", value.lower()) if isinstance(value, str) else []
    return set(zip(*(words[start:] for start in range(PHRASE_WORDS)), strict=False))


def paper_of(record, papers):
    """The first paper whose text a record holds. Most forms have no page numbers to find it by."""
    own = phrases(record)
    counts = [len(own & paper["phrases"]) for paper in papers]
    return next(paper for paper, count in zip(papers, counts, strict=True) if count >= min(MIN_PHRASES, max(counts)))


def parse(papers, form):
    version, join = FORMS[form]
    try:
        return agendaparse.parse(join([paper[version] for paper in papers]), ocr=False).model_dump(mode="json")
    except agendaparse.AgendaParseError:
        return {"reports": [], "minutes": [], "quality": {"needs_review": True}}


class PackScore:
    """The counts of one pack in one form, and a line for each fault."""

    def __init__(self, papers, results_alone, result):
        self.counts = Counter()
        self.faults = []
        for kind in ("reports", "minutes"):
            owned = [(paper_of(record, papers), record) for record in result[kind]]
            for paper, alone in zip(papers, results_alone, strict=True):
                self.add_paper(paper, kind, alone[kind], [record for owner, record in owned if owner is paper])
        state = "faulty" if any(self.counts[fault] for fault in ("lost", "false", "wrong")) else "sound"
        self.counts[state] += 1
        if result["quality"]["needs_review"]:
            self.counts[f"{state} flagged"] += 1

    def add_paper(self, paper, kind, alone, in_pack):
        """Compare the records of one kind that a paper gives alone and in the pack."""
        expected = 1 if paper.get("kind") == kind else 0
        self.counts["listed"] += expected
        if "kind" in paper:
            self.counts["surplus"] += len(alone[expected:])
        for record in in_pack[max(expected, len(alone)) :]:
            self.counts["false"] += 1
            self.add_fault(paper, f"false {kind}: {str(record.get('title'))[:60]}")
        if expected and alone:
            record = in_pack[0] if in_pack else None
            self.add_facts(paper, kind, alone[0], record)
            if "item" in paper:
                self.add_item(paper, record)

    def add_facts(self, paper, kind, alone, record):
        gold = {field: value for field, value in alone.items() if value or field not in FROM_FRONT_SHEET}
        compared = list(facts.compare(kind, gold, record, set(gold)))
        verdicts = Counter(verdict for _, verdict, _ in compared)
        self.counts.update({"alone": 1, kind: 1, "facts": verdicts["right"] + verdicts["missed"]})
        if record is None:
            self.counts["lost"] += 1
            self.add_fault(paper, "lost")
            return
        changed = max(verdicts["missed"], verdicts["false"])
        kept = verdicts["right"] / (verdicts["right"] + changed) if changed else 1
        self.counts.update({"found": 1, f"found {kind}": 1, "kept": kept})
        if changed:
            first = next(f"{name} {verdict} {text}" for name, verdict, text in compared if verdict != "right")
            self.add_fault(paper, f"{verdicts['missed']} facts missed, {verdicts['false']} added, first: {first}")

    def add_item(self, paper, record):
        self.counts["with item"] += 1
        if record is None:
            return
        if record["agenda_item"] == paper["item"]:
            self.counts["right"] += 1
        else:
            self.counts["wrong" if record["agenda_item"] else "none"] += 1
            self.add_fault(paper, f"under item {record['agenda_item']}, not {paper['item']}")

    def add_fault(self, paper, text):
        self.faults.append(f"{paper['file'][-70:]}{paper.get('pages', '')}: {text}")


def form_passes(form, packs, earlier, options):
    """Score every pack in one form, print the figures, and return whether they reach the targets."""
    total = Counter()
    for name, papers in packs.items():
        score = PackScore(papers, [parse([paper], form) for paper in papers], parse(papers, form))
        total.update(score.counts)
        if options.show:
            for fault in score.faults:
                print(f"  {form} {name}: {fault}")
    found = share(total["found"], total["alone"])
    kept = share(total["kept"], total["alone"])
    attached = share(total["right"], total["with item"])
    print(f"{form:9}found {found:.2f}, kept {kept:.2f}, attached {attached:.2f}, {DETAILS.format_map(total)}")
    if is_worse_alone(total, *earlier.get(form, ())):
        print("The papers alone give worse results than the list records.")
        return False
    return (
        found >= options.min_found
        and kept >= options.min_kept
        and attached >= options.min_attached
        and total["false"] <= options.max_false
    )


def is_worse_alone(total, paper_count=1, fact_count=1, surplus=sys.maxsize):
    finds_less = total["alone"] < MIN_ALONE * paper_count or total["facts"] < MIN_ALONE * fact_count
    return finds_less or total["surplus"] > surplus + 1


def main(arguments=None):
    parser = command_line(__doc__)
    parser.add_argument("list", type=Path)
    parser.add_argument("--root", type=Path, required=True, help="the folder that the list's paths start from")
    parser.add_argument("--texts", type=Path, required=True, help="keep the converted papers here and reuse them")
    parser.add_argument("--forms", nargs="+", choices=FORMS, default=list(FORMS))
    for name in ("found", "kept", "attached"):
        parser.add_argument(f"--min-{name}", type=float, default=0.0, help="the share that every form must reach")
    parser.add_argument("--max-false", type=int, default=sys.maxsize, help="the number that no form may exceed")
    options = parser.parse_args(arguments)
    listing = json.loads(options.list.read_text("utf8"))
    packs = {pack["name"]: load(pack, options.root, options.texts) for pack in listing["packs"]}
    failed = [form for form in options.forms if not form_passes(form, packs, listing.get("alone", {}), options)]
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
