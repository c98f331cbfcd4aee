"""Score the long decisions, recommendations, debates and regulatory minutes of principal councils, as PDF and as text.

The module of each set has `render(case, form)`, which returns a file's bytes, and `faults(case, pack)`.
"""

import agendaparse
from tools.accuracy.principal import debates, decisions, recommendations, regulatory

SETS = {"decisions": decisions, "recommendations": recommendations, "debates": debates, "regulatory": regulatory}


def wrong_cases(name, cases, form):
    """The faults of each case of a set that is not wholly right, by its id. `form` is "pdf" or "txt"."""
    scorer = SETS[name]
    wrong = {}
    for case in cases:
        pack = agendaparse.parse(scorer.render(case, form), name=f"paper.{form}", ocr=False)
        if faults := list(scorer.faults(case, pack)):
            wrong[case["id"]] = faults
    return wrong
