"""Have releases save corrections, model answers and a profile for invented whole packs, in `saved-work.tar.xz`.

    python -m tests.versions.saved_work COMMIT[=SOURCE_TREE] ...

The corrections are made on each release's own review page, so this needs Chromium. What is stored is never rewritten.
"""

import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

import agendaparse
from tests.model_reader.samples import pointed

STORED = Path(__file__).with_name("saved-work.tar.xz")
NOTED = "That the report be noted."
RECOMMENDATIONS = {
    "Ferry Timetable": NOTED,
    "Harbour Dues": "That the dues be raised by four per cent.",
    "Slipway Lighting": NOTED,
    "Lifebelt Survey": "That twelve lifebelts be replaced.",
}
NOTE_TITLE, NOTE_ADVICE = "Beach Huts", "keep back £700 for paint."  # which only the model finds
TITLE_BLOCKS = {
    "labelled": ["# {}", "Report to: Cabinet", "Date: 4 June 2035", "Report of: Harbour Master"],
    "headed": ["# ORLEMOOR DISTRICT COUNCIL", "# Cabinet", "# 4 June 2035", "# {}", "Report of the Harbour Master"],
    "bare": ["{}", "Author: Ida Fenn"],
}
STYLES = {"a": ("headed", "labelled", "labelled", "bare"), "b": ("bare", "labelled", "bare", "headed")}
MINUTES = [
    "# CABINET", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ann Ash (Chair) and Bo Elm",
    "# 21. Apologies", "None.", "# 22. Sea Wall", "RESOLVED that the wall be raised.", "The meeting closed at 7.10 pm",
]  # fmt: skip

# Marks the first recommendation of each report with that report's title, strikes out those that ran on from the next
# report, and adds the reports that were missed.
REVIEW = """
const [printed] = arguments;
const found = DATA.pack.reports.map((report) => report.title);
DATA.pack.reports.forEach((report, at) => {
  if (!(report.title in printed)) return strike(["reports", at]);
  report.recommendations.forEach((_, index) => {
    const path = ["reports", at, "recommendations", index];
    if (index) strike(path);
    else correct([...path, "text"], `${printed[report.title]} [${report.title}]`);
  });
});
for (const [title, text] of Object.entries(printed).filter(([title]) => !found.includes(title))) {
  const path = ["reports", DATA.pack.reports.length];
  addRecord(path, withDefaults({ title, recommendations: [{ text: `${text} [${title}]` }] }, shapeAt(["reports", 0])));
}
return JSON.stringify(correctionsFile());
"""


def report(title, style):
    return [
        *(line.format(title) for line in TITLE_BLOCKS[style]),
        "# 1. Purpose",
        f"1.1 To tell members what officers have found about the {title.lower()}.",
        "# 2. Recommendation",
        f"2.1 {RECOMMENDATIONS[title]}",
        "# 3. Background",
        f"3.1 The {title.lower()} last came to members two years ago.",
    ]


def packs():
    """Yield the name and content of each pack."""
    from tests.split import joining  # it needs today's source

    note = [f"# {NOTE_TITLE}", "The warden walked past the huts in May.", f"Members could {NOTE_ADVICE}"]
    for name, styles in STYLES.items():
        papers = [
            joining.front("Minutes", *RECOMMENDATIONS),
            MINUTES,
            *map(report, RECOMMENDATIONS, styles, strict=False),
            note,
        ]
        for join in joining.FORMATS:
            yield f"{name}-{join.__name__}", join(*papers)


def model(request):
    """Answer rightly about whatever is shown."""
    if request.key.endswith("-starts"):
        pages = re.findall(r"=== page (\d+) ===\n+(\[\d+)[a-z ]*\] (.*)", request.text)
        kinds = dict.fromkeys([*RECOMMENDATIONS, NOTE_TITLE, "ORLEMOOR DISTRICT COUNCIL"], "report")
        kinds |= {"Orlemoor District Council": "front_sheet", "CABINET": "minutes"}
        papers = [
            {"page": int(page), "kind": kinds[words], "first_words": f"{block}] {words}"}
            for page, block, words in pages
            if words in kinds
        ]
        return json.dumps({"papers": papers})
    advice = RECOMMENDATIONS | {NOTE_TITLE: NOTE_ADVICE}
    shown = [title for title in advice if f"] {title}" in request.text]
    if not shown or "AGENDA" in request.text or "Sea Wall" in request.text:
        return "{}"
    answer = {"kind": "report", "title": f"@{shown[0]}", "recommendations": [f"@{advice[shown[0]]}"]}
    return json.dumps(pointed(answer, request.prompt))


def read_by_model(pack):
    """The title and first recommendation of each report that a model's answer was used for."""
    return [
        [report.title, report.recommendations[0].text]
        for report in pack.reports
        if report.recommendations and pack.section_of(report).model
    ]


def run_release(folder):
    """This runs with the release's source on the path."""
    for path in sorted((folder.parent / "packs").iterdir()):
        pack = agendaparse.parse(path, model=model, answers=folder / "answers")
        (folder / f"{path.name}.read.json").write_text(json.dumps(read_by_model(pack)), "utf8")
        (folder / f"{path.name}.html").write_text(agendaparse.review(path), "utf8")


def save_release(folder, source, browser):
    folder.mkdir()
    script = f"from tests.versions.saved_work import *; run_release(Path({str(folder)!r}))"
    subprocess.run([sys.executable, "-c", script], env=os.environ | {"PYTHONPATH": str(source)}, check=True)
    for page in sorted(folder.glob("*.html")):
        browser.get(page.as_uri())
        page.with_suffix(".corrections.json").write_text(browser.execute_script(REVIEW, RECOMMENDATIONS), "utf8")
        page.unlink()


def unpack(archive, folder):
    with tarfile.open(archive) as packed:
        packed.extractall(folder)
    return folder


def main():
    from tests.display.browser import chromium
    from tools.benchmark.bench import source_of

    if len(sys.argv) < 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as temporary, chromium(Path(temporary)) as browser:
        root = Path(temporary, "saved")
        (root / "packs").mkdir(parents=True)
        for name, data in packs():
            (root / "packs" / name).write_bytes(data)
        if STORED.exists():
            unpack(STORED, root)
        for commit, _, tree in (argument.partition("=") for argument in sys.argv[1:]):
            save_release(root / commit, source_of(tree or commit), browser)
        with tarfile.open(STORED, "w:xz") as packed:
            packed.add(root, ".")


if __name__ == "__main__":
    main()
