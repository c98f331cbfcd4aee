"""The long decisions, debates and other cases of principal councils. Their points are the cases wholly right."""

import shutil
from itertools import product

from tools.accuracy.common import read_labels
from tools.folders import REAL_PAPERS

SUITE = "long-cases"
SETS = {  # the name of a file is that of its scorer
    "decisions": REAL_PAPERS / "principal/decisions.jsonl",
    "recommendations": REAL_PAPERS / "principal/recommendations.jsonl",
    "debates": REAL_PAPERS / "principal/debates.jsonl",
    "further debates": REAL_PAPERS / "committee-business/debates.jsonl",
    "regulatory": REAL_PAPERS / "committee-business/regulatory.jsonl",
}
READINGS = {f"{name} as {form}": (name, form) for name, form in product(SETS, ("pdf", "txt"))}


def gold():
    """The cases of each set."""
    return {name: read_labels(path) for name, path in SETS.items()}


def reason_to_skip():
    """Why the cases cannot be scored here, or None."""
    if absent := [path for path in SETS.values() if not path.is_file()]:
        return f"{absent[0]} is absent"
    return None if shutil.which("pdftotext") else "pdftotext is not installed"


def score(reading):
    """The points of one set in one form, and the faults of its wrong cases."""
    from tools.accuracy.principal import wrong_cases  # needs reportlab

    name, form = READINGS[reading]
    cases = gold()[name]
    wrong = wrong_cases(SETS[name].stem, cases, form)
    return len(cases) - len(wrong), wrong
