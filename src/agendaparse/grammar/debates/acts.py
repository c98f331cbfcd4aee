"""Whether a decision does what a motion proposes. Words may be left out or added, but not replaced."""

from __future__ import annotations

from itertools import accumulate, islice

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.pairing import adopts_motion, root_of
from agendaparse.grammar.debates.questions import with_aims_named
from agendaparse.grammar.decisions.main_verbs import FORMULA, own_subjunctives, split_statements
from agendaparse.grammar.names.words import MEMBER_TITLE_WORDS
from agendaparse.grammar.text import fold, words_in

MAX_CLAUSES = 50  # of each text that are compared, so that time is linear

_Clause = tuple[dict[str, str], set[str]]  # its terms with their words, and its acts: main verbs and their limits
_ASSENT = "grant"
_LIMITS = {"no", "if", "unles"}  # terms that deny an act or make it depend on something
_WHOLE_WORDS = {"not": "no", "never": "no", "signed": _ASSENT, "authorise": _ASSENT}  # unlike "noted" and "signs"
_FORMS = {  # the words that are one term, besides those with the same stem
    _ASSENT: "accept adopt agree ahead appoint award chosen confirm derbyn elect endorse follow nominate proceed",
    "buy": "bought purchase", "raise": "increase rise", "let": "lease", "note": "receive", "build": "built",
    "freeze": "frozen", "give": "given", "hold": "held", "keep": "kept remain retain stay", "pay": "paid payment",
    "public": "press", "quote": "quotation", "same": "unchanged", "sell": "sold sale", "send": "sent",
    "spend": "spent", "write": "written",
}  # fmt: skip
_EMPTY_WORDS = MEMBER_TITLE_WORDS.union(
    """a about an and application are as at be by committee consent council do for from go have in is it item its made
    make matter members of on once permission planning presented proposal regarding s should that the their them these
    this to was we were with""".split()
)
_NOT_COMPARED = regex.compile(
    r"""  £\s?[\d,.]+\w* | \d[\d.]*+ \s? (?: % | per\s?cent | p\b | pence )     # sums
    | \b (?: authority\sbe\sdelegated | delegate\sauthority ) \sto\s .{1,80}? (?=\sto\s)   # who is to act
    | \b (?: the\sdraft | carr(?:y|ied)\sout | a \s (?:(?:true|correct|accurate|and)\s){1,3} record ) \b  # set phrases
    | \s (?: because | (?:contrary|due|subject)\sto | (?:on|for) \s (?:\w+\s){0,3} (?:grounds|ground\sof|reasons?)\b
           | provided\sthat | as\sper | in\s(?:line|accordance)\swith ) .*      # reasons and conditions""",
    regex.IX,
)
_NO_ASSENT = regex.compile(r"(?i)\bnot\s(?:to\s|be\s)?(?:accept|adopt|agree)\w*+(?!.{0,40}refuse)")
_NEXT_CLAUSE = regex.compile(r"\sand\s(?<=\bbe\s.{1,200})(?=.{1,80}?\sbe\s)")  # "be sold and the shed be let"
_FIRST_VERB = regex.compile(rf"(?>{FORMULA}) (?<=\b(?:to|council|committee|cabinet|we)\s) (?P<verb>\w+)", regex.IX)
_BY_REFERENCE = regex.compile(  # but "the proposal to sell" says what it is
    r"(?i)\b(?:recommendations?|the\s(?:\w+\s)?(?:option|motion|proposals?|report))\b(?!\sto\s(?!the\b)(?-i:\p{Ll}))"
)


def does_the_same(motion: str, decision: str) -> bool:
    """Return whether a decision adopts a motion, or repeats all of it or a part. Sums are not compared."""
    if adopts_motion(decision):
        return True
    moved, decided, reference = _clauses(motion), _clauses(decision), _BY_REFERENCE.search(motion)
    if reference and reference[0] not in decision and all(acts <= {_ASSENT} for _, acts in moved):
        return all(acts.isdisjoint({"no", "defer"}) for _, acts in decided[:1])  # it sets out what was referred to
    matches = [[_is_same(own, other) for other in decided] for own in moved]
    return all(map(any, matches)) or all(map(any, zip(*matches, strict=True)))


def _is_same(motion: _Clause, decision: _Clause) -> bool:
    (moved, moved_acts), (decided, decided_acts) = motion, decision
    implied = {_ASSENT} if decided_acts else set()  # by "be sold", but not by "that the scheme lapse"
    lacking, added = moved.keys() - decided - implied, decided.keys() - moved - {_ASSENT}
    if decided.keys() == {_ASSENT} or not (decided_acts or added):  # "to proceed", "that the toll be £3"
        return lacking.isdisjoint({"no", "refus", "defer"})
    if moved_acts & lacking or added & _LIMITS or (decided_acts and decided_acts <= added):
        return False
    if not (lacking and added):
        return not moved.keys().isdisjoint(decided)
    shared = (moved.keys() & decided) - moved_acts - decided_acts
    taken = _places(decided, added, shared) | {0}  # a motion starts with the thing that it is about
    return bool(moved_acts & decided_acts) and taken.isdisjoint(_places(moved, lacking, shared))


def _places(terms: dict[str, str], own: set[str], shared: set[str]) -> set[int | str]:
    """How many shared terms precede each of a clause's own terms. All names and figures have one more place."""
    counts = zip(terms, accumulate(term in shared for term in terms), strict=True)
    return {count for term, count in counts if term in own} | {"name" for term in own if not terms[term].islower()}


def _clauses(text: str) -> list[_Clause]:
    parts = (part for statement in split_statements(text) for part in _NEXT_CLAUSE.split(statement))
    clauses = []
    for part in islice(parts, MAX_CLAUSES):
        words = _NO_ASSENT.sub("refuse", with_aims_named(_NOT_COMPARED.sub("", part)))
        verbs = [first] if (first := _FIRST_VERB.match(words)) else own_subjunctives(words)
        if terms := _terms(words):
            acts = {act for found in verbs for act in _terms(found["verb"]) or [_ASSENT]}  # "be made" only assents
            clauses.append((terms, acts | (terms.keys() & _LIMITS)))
    return clauses


def _terms(text: str) -> dict[str, str]:
    words = ((fold(word), word) for word in words_in(text))
    stems = ((_WHOLE_WORDS.get(low) or root_of(low), word) for low, word in words if low not in _EMPTY_WORDS)
    return {_TERM_OF_STEM.get(stem, stem): word for stem, word in stems}


_TERM_OF_STEM = {root_of(form): root_of(term) for term, forms in _FORMS.items() for form in forms.split()}
