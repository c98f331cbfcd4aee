"""The body that published each paper. All papers of one body are left out together, whichever suite they are in."""

from tools.accuracy.papers import EXACT_SUITES, INVENTED_SUITES, Paper

FOLDS = 5  # groups of bodies, each of which is left out once
PRINCIPAL_COUNCILS = ("birmingham", "bristol", "kent", "kingston", "lambeth", "sevenoaks", "southwark")
"""The principal councils of the UK among the real bodies. Their figures are printed apart."""


def body_of(paper: Paper) -> str:
    """The first word of a paper's name. The small cases of faults are one body, because they share a few templates."""
    return "small cases" if paper.suite in EXACT_SUITES else paper.name.partition("/")[0].partition("-")[0]


def is_real(paper: Paper) -> bool:
    return paper.suite not in (*INVENTED_SUITES, *EXACT_SUITES, "fixtures")
