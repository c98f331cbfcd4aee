"""Whether a decision does what a motion proposes. Words may be left out or added, but not exchanged."""

from __future__ import annotations

from itertools import islice

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.pairing import adopts_motion, root_of
from agendaparse.grammar.debates.questions import with_aims_named
from agendaparse.grammar.decisions.main_verbs import FORMULA, own_subjunctives, split_statements
from agendaparse.grammar.text import folded_words

MAX_CLAUSES = 50  # of each text that are compared, so that time is linear

_Clause = tuple[set[str], set[str]]  # its terms, and its acts: the terms that are its main verbs or deny them
_ASSENT = "grant"
_WHOLE_WORDS = {"not": "no", "never": "no", "signed": _ASSENT}  # unlike "noted" and "signs", which have their roots
_FORMS = {  # the words that are one term, besides those with the same stem
    _ASSENT: "accept adopt agree ahead appoint award chosen confirm derbyn elect endorse follow nominate proceed",
    "buy": "bought purchase", "raise": "increase rise", "let": "lease", "note": "receive", "build": "built",
    "freeze": "frozen", "give": "given", "hold": "held", "keep": "kept retain", "pay": "paid payment",
    "sell": "sold sale", "send": "sent", "spend": "spent", "write": "written",
}  # fmt: skip
_EMPTY_WORDS = frozenset(
    """a an and application are as at be by cllr committee consent council councillor do for from go in is it its made
    make members of on once permission planning proposal s should that the their them these this to we with""".split()
)
_NOT_COMPARED = regex.compile(
    r"""  £\s?[\d,.]+\w* | \d[\d.]*+ \s? (?: % | per\s?cent | p\b | pence )     # sums
    | \s (?: because | (?:contrary|due|subject)\sto | (?:on|for) \s (?:\w+\s){0,3} (?:grounds|ground\sof|reasons?)\b
           | provided\sthat | as\sper | in\s(?:line|accordance)\swith ) .*      # reasons and conditions""",
    regex.IX,
)
_NEXT_CLAUSE = regex.compile(r"\sand\s(?<=\bbe\s.{1,200})(?=.{1,80}?\sbe\s)")  # "be sold and the shed be let"
_FIRST_VERB = regex.compile(rf"(?>{FORMULA}) (?<=\b(?:to|council|committee|cabinet|we)\s) (?P<verb>\w+)", regex.IX)
_BY_REFERENCE = regex.compile(r"(?i)\b(?:recommendations?|the\s(?:\w+\s)?(?:option|motion|proposals?|report))\b")


def does_the_same(motion: str, decision: str) -> bool:
    """Return whether a decision adopts a motion, or repeats all of it or a part. Sums are not compared."""
    if adopts_motion(decision):
        return True
    moved, decided = _clauses(motion), _clauses(decision)
    reference = _BY_REFERENCE.search(motion)
    if reference and reference[0] not in decision and all(acts <= {_ASSENT} for _, acts in moved):
        return all(acts.isdisjoint({"no", "defer"}) for _, acts in decided[:1])  # it sets out what was referred to
    matches = [[_is_same(own, other) for other in decided] for own in moved]
    return all(map(any, matches)) or all(map(any, zip(*matches, strict=True)))


def _is_same(motion: _Clause, decision: _Clause) -> bool:
    (moved, moved_acts), (decided, decided_acts) = motion, decision
    lacking, added = moved - decided - {_ASSENT}, decided - moved - {_ASSENT}
    if decided == {_ASSENT} or not (decided_acts or added):  # "to proceed", "that the toll be £3"
        return lacking.isdisjoint({"no", "refus", "defer"})
    has_other_act = moved_acts & lacking or "no" in added or (decided_acts and decided_acts <= added)
    return not (has_other_act or (lacking and added) or moved.isdisjoint(decided))


def _clauses(text: str) -> list[_Clause]:
    parts = (part for statement in split_statements(text) for part in _NEXT_CLAUSE.split(statement))
    clauses = []
    for part in islice(parts, MAX_CLAUSES):
        words = with_aims_named(_NOT_COMPARED.sub(" ", part))
        verbs = [first] if (first := _FIRST_VERB.match(words)) else own_subjunctives(words)
        if terms := _terms(words):
            clauses.append((terms, _terms(" ".join(found["verb"] for found in verbs)) | (terms & {"no"})))
    return clauses


def _terms(text: str) -> set[str]:
    stems = (_WHOLE_WORDS.get(word) or root_of(word) for word in folded_words(text) if word not in _EMPTY_WORDS)
    return {_TERM_OF_STEM.get(stem, stem) for stem in stems}


_TERM_OF_STEM = {root_of(form): root_of(term) for term, forms in _FORMS.items() for form in forms.split()}
