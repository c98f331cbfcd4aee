"""Whether a decision does what a motion proposes: the same act, to the same thing, on the same conditions."""

from itertools import accumulate, islice
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.pairing import adopts_motion
from agendaparse.grammar.debates.questions import with_aims_named
from agendaparse.grammar.debates.terms import ASSENT, terms_in, with_acts_named
from agendaparse.grammar.debates.votes import NUMBER
from agendaparse.grammar.decisions.main_verbs import FORMULA, own_subjunctives, split_statements

MAX_CLAUSES = 50  # of each text that are compared, so that time is linear

_LIMITS = set(terms_in("no if unless"))  # they deny an act or make it depend on something
_AGAINST = set(terms_in("no refuse defer"))
_LIGHT_VERBS = set(terms_in("ask give hold issue provide put recommend send set spend"))  # a noun has the act
_SPENDING = set(terms_in("buy pay"))  # what follows from approving a grant, an invoice or a quote
_OBTAINING = set(terms_in("build buy provide"))  # steps of one act: a bin is bought, installed and so provided
_REPLACING = set(terms_in("replace"))
_NO_RISE = set(terms_in("no rise"))
_GO_AHEAD = set(terms_in("agree work"))  # all that "that the work be carried out" says
_OTHER_COURSES = _AGAINST.union(  # what a meeting does about a proposal, instead of carrying it out
    terms_in("advice before consider consult decision explore get investigate refer report review whether")
)
_KINDS_OF_DETAIL = {  # terms that are often left out, and that only another of their kind replaces
    **dict.fromkeys(terms_in("chair clerk leader mayor officer"), "agent"),
    **dict.fromkeys(terms_in("additional current existing further future new old suitable"), "description"),
}
_NOT_COMPARED = regex.compile(
    rf"""  £\s?[\d,.]+\w* | \d[\d.]*+ \s? (?: % | per\s?cent | p\b | pence )    # sums
    | \b (?: unanimous\w* | nem\.?\scon | in\sfavour (?!\sof) | majority(?:\svote)? | show\sof\shands   # the vote
           | {NUMBER} \s (?: votes \s to (?:\s{NUMBER})? | for (?=,) | against | abstentions? ) ) \b
    | \b (?: authority\sbe\sdelegated | delegate\sauthority ) \sto\s .{{1,80}}? (?=\sto\s)   # who is to act
    | \b (?: the\sdraft | carr(?:y|ied)\sout (?:\sthe\sworks?)?                 # set phrases
           | a \s (?:(?:true|correct|accurate|and)\s){{1,3}} record ) \b
    | \s (?: because | (?:contrary|due|subject)\sto | (?:on|for) \s (?:\w+\s){{0,3}} (?:grounds|ground\sof|reasons?)\b
           | provided\sthat | as\s(?:per|shown|set\sout|circulated)
           | in\s(?:line|accordance)\swith ) .*                                 # reasons and details""",
    regex.IX,
)
_CONDITION = regex.compile(  # something that must happen first, unlike the usual terms of a permission
    r"""\s (?: subject\sto | provided\sthat | on\scondition ) \s
    (?! .{0,200} (?: condition | agreement | obligation | 106 | amend | correct | objection | consult ) )
    (?= [^.;]{0,80} \b (?: being | is | are | funding | funds ) \b ) .*""",
    regex.IX,
)
_NO_ASSENT = regex.compile(r"(?i)\bnot\s(?:to\s|be\s)?(?:accept|adopt|agree)\w*+(?!.{0,40}refuse)")
_NEXT_CLAUSE = regex.compile(r"\sand\s(?<=\bbe\s.{1,200})(?=.{1,80}?\sbe\s)")  # "be sold and the shed be let"
_FIRST_VERB = regex.compile(rf"(?>{FORMULA}) (?<=\b(?:to|council|committee|cabinet|we)\s) (?P<verb>\w+)", regex.IX)
_BY_REFERENCE = regex.compile(  # but "the proposal to sell" says what it is
    r"(?i)\b(?:recommendations?|the\s(?:\w+\s)?(?:option|motion|proposals?|report))\b(?!\sto\s(?!the\b)(?-i:\p{Ll}))"
)


class _Clause(NamedTuple):
    """The terms of a clause with their printed words, and those of them that are its main verbs or limit them."""

    terms: dict[str, str]
    acts: set[str]

    def with_act(self, replaced: set[str], act: str) -> _Clause:
        """This clause with one act in the place of some of its terms."""
        terms = {act if term in replaced else term: word for term, word in self.terms.items()}
        return _Clause(terms, (self.acts - replaced) | {act})


def does_the_same(motion: str, decision: str) -> bool:
    """Return whether a decision adopts a motion, or says all of it or a part. Sums are not compared."""
    if adopts_motion(decision):
        return True
    moved, decided, reference = _clauses(motion), _clauses(decision), _BY_REFERENCE.search(motion)
    if reference and reference[0] not in decision and all(clause.acts <= {ASSENT} for clause in moved):
        return all(first.acts.isdisjoint({"no", "defer"}) for first in decided[:1])  # it sets out what was referred to
    matches = [[_is_same(own, other) for other in decided] for own in moved]
    return all(map(any, matches)) or all(map(any, zip(*matches, strict=True)))


def share_a_subject(text: str, other: str) -> bool:
    """Return whether two texts name one thing or act, apart from who is to do it."""
    return bool((terms_in(text).keys() & terms_in(other)) - _KINDS_OF_DETAIL.keys() - {ASSENT})


def orders_something(decision: str) -> bool:
    """Return whether all of a decision has things done, unlike one that approves, refuses, defers or notes."""
    terms = {term for clause in _clauses(decision) for term in (*clause.terms, *clause.acts)}
    return bool(terms) and terms.isdisjoint({ASSENT, *_AGAINST, *terms_in("note")})


def _is_same(moved: _Clause, decided: _Clause) -> bool:
    decided = _in_terms_of(decided, moved)
    moved = _in_terms_of(moved, decided)
    implied = {ASSENT} if decided.acts else set()  # by "be sold", but not by "that the scheme lapse"
    lacking = moved.terms.keys() - decided.terms - implied
    added = decided.terms.keys() - moved.terms - {ASSENT}
    if decided.terms.keys() <= _GO_AHEAD or not (decided.acts or added):  # "to proceed", "that the toll be £3"
        return lacking.isdisjoint(_AGAINST)
    if not _has_same_act(moved, decided, lacking, added):
        return False
    verbs = moved.acts | decided.acts
    lacking, added = lacking - verbs, added - verbs
    if not (lacking and added):
        return not moved.terms.keys().isdisjoint(decided.terms)
    shared = moved.terms.keys() & decided.terms
    taken = _places(decided, added, shared - verbs) | {0}  # a motion starts with the thing that it is about
    return bool(shared & verbs) and shared != {ASSENT} and taken.isdisjoint(_places(moved, lacking, shared - verbs))


def _in_terms_of(clause: _Clause, other: _Clause) -> _Clause:
    """A clause with the other's verb, if it describes that act: "to buy a new bench" for "that it be replaced"."""
    renews = other.acts == _REPLACING and "new" in clause.terms.keys() - other.terms
    if renews and clause.acts and clause.acts <= {ASSENT, *_OBTAINING}:
        return clause.with_act(clause.acts, *_REPLACING)
    if len(other.acts) == 1 and clause.acts and clause.acts | other.acts <= _OBTAINING:
        return clause.with_act(clause.acts, *other.acts)
    if clause.terms.keys() >= _NO_RISE and "keep" in other.terms and other.acts <= {"keep"}:
        return clause.with_act(_NO_RISE, "keep")
    return clause


def _has_same_act(moved: _Clause, decided: _Clause, lacking: set[str], added: set[str]) -> bool:
    """Whether each clause has the other's act, as a verb or a noun: "to object", "that an objection be sent"."""
    if (moved.acts & lacking) - _LIGHT_VERBS or added & _LIMITS:
        return False
    if moved.acts & decided.acts or (decided.acts and decided.acts <= moved.terms.keys()):
        return True
    if added & _OTHER_COURSES:  # "that a report on the sale be made"
        return False
    if decided.acts and decided.acts <= _SPENDING and ASSENT in moved.terms and moved.acts <= {ASSENT, *_LIGHT_VERBS}:
        return True
    shares_act = bool(moved.acts & decided.terms.keys() or decided.acts & moved.terms.keys())
    if decided.acts and decided.acts <= added:
        return decided.acts <= _LIGHT_VERBS and (shares_act or not moved.acts)
    return shares_act or not moved.acts & lacking or ASSENT in decided.acts


def _places(clause: _Clause, own: set[str], shared: set[str]) -> set[int | str]:
    """Where a clause's own terms stand, so that one in the same place of another clause replaces them.

    A place is a kind of detail, or else how many shared terms precede it. All names and figures have one more place.
    """
    counts = zip(clause.terms, accumulate(term in shared for term in clause.terms), strict=True)
    places: set[int | str] = {_KINDS_OF_DETAIL.get(term) or count for term, count in counts if term in own}
    if any(not clause.terms[term].islower() for term in own - _KINDS_OF_DETAIL.keys()):
        places.add("name")
    return places


def _clauses(text: str) -> list[_Clause]:
    parts = (part for statement in split_statements(text) for part in _NEXT_CLAUSE.split(statement))
    clauses = []
    for part in islice(parts, MAX_CLAUSES):
        compared = _NOT_COMPARED.sub("", _CONDITION.sub(" if", part))
        words = _NO_ASSENT.sub("refuse", with_aims_named(with_acts_named(compared)))
        first = _FIRST_VERB.match(words)
        verbs = [first] if first else own_subjunctives(words)
        if terms := terms_in(words):
            acts = {act for found in verbs for act in terms_in(found["verb"]) or [ASSENT]}  # "be made" only assents
            clauses.append(_Clause(terms, acts | (terms.keys() & _LIMITS)))
    return clauses
