"""Say why a paper has its kind: which rule decided it, and what the classifier sees in its text."""

from collections.abc import Sequence

from agendaparse.inspection.blocks.features import describe_feature
from agendaparse.models import SectionKind
from agendaparse.split import Paper
from agendaparse.split.pages.kinds import feature_contributions, kinds_of
from agendaparse.split.papers import pages_to_classify

MAX_FEATURES = 5  # shown for a paper's kind, and as many against it
MIN_WEIGHT = 0.3  # of a feature that is shown


def describe_paper(paper: Paper, *, paged: bool, first: bool) -> str:
    """Give a paper's pages, its kind and the evidence for it. `first` says whether it starts its document."""
    kind = _explain_kind(paper, paged=paged, first=first)
    if not paged:
        return kind
    if paper.first_page == paper.last_page:
        return f"PDF page {paper.first_page}: {kind}"
    return f"PDF pages {paper.first_page} to {paper.last_page}: {kind}"


def _explain_kind(paper: Paper, *, paged: bool, first: bool) -> str:
    name = _name(paper.kind)
    pages = pages_to_classify([page for page in paper.pages if page.items], paged and not paper.index)
    if not pages:
        return name
    title = paper.title if paper.bookmarked else None
    ranked = kinds_of(pages, first=first, title=title)
    likeliest, share = ranked[0]
    if paper.kind != likeliest:
        reason = paper.kind_reason or "of its title, its lists or its position"
        return f"{name}, because {reason}; its text alone suggests {_name(likeliest)} ({share:.0%})"

    other = ranked[1][0] if len(ranked) > 1 else likeliest
    weights = feature_contributions(paper.kind, other, pages, first=first, title=title)
    evidence = f"evidence for {name}: {_strongest(weights, 1)}; for {_name(other)}: {_strongest(weights, -1)}"
    rule = f"; chosen because {paper.kind_reason}" if paper.kind_reason else ""
    return f"{name}, probability {share:.0%} ({evidence}){rule}"


def _name(kind: SectionKind) -> str:
    return kind.replace("_", " ")


def _strongest(weights: Sequence[tuple[str, float]], sign: int) -> str:
    """List the strongest features that favour a paper's kind (`sign` is 1) or the runner-up (-1)."""
    described = dict.fromkeys(describe_feature(feature) for feature, weight in weights if weight * sign > MIN_WEIGHT)
    return ", ".join(list(described)[:MAX_FEATURES]) or "nothing"
