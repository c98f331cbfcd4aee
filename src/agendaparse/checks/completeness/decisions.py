"""Checks of each minute's decisions, motions, votes, declarations and applications against its wording."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.checks.completeness.findings import implausible, quoted
from agendaparse.checks.completeness.printed import key_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.text import contains_any
from agendaparse.models import Diagnostic, MinuteItem, Minutes, VoteSide

MIN_NARRATED_DECISIONS = 2
COMPARED_CHARS = 40  # at the start of a clause

_DECISION_CUE = regex.compile(
    r"""
      \b(?:RESOLVED|DECIDED|ORDERED|PENDERFYNWYD)\b
    | ^(?:It\ was\ (?:\w+\ )?)?(?:[Rr]esolved|AGREED|RECOMMENDED)\b       # It was unanimously resolved
    | ^(?:Decisions?|DECISIONS?|Resolution|RESOLUTION|Agreed|Decided)(?:\ ?[:–-]|$)
    | ^The\ (?:\p{Lu}[\w-]+\ ){1,5}(?:resolved|decided|agreed)[\w ]{0,11}[:–]  # The Panel agreed to:
    """,
    regex.VERBOSE,
)
_NARRATED_DECISION = regex.compile(
    r"""
      (?:That|To\ (?:note|approve|agree))\b                                    # That the fees be approved
    | (?:Agreed|Approved|Noted|Decided)\b                                     # Agreed to the request
    | (?:The\ )?(?:\p{Lu}\w+\ ){1,4}(?:resolved|decided|agreed|approved)\b     # The Committee agreed to
    """,
    regex.VERBOSE,
)
_THAT_CLAUSE = regex.compile(r"(?:\(?\w{1,3}[.)] )?That (?!was|is|said)")
_NAMED_SECONDER = regex.compile(
    r"""
      (?i:seconded\ by|seconde[dr]\ ?[:–-])\s*\p{Lu}                                # seconded by Councillor Brook
    | (?:Councillor|Cllr\.?|Mrs?|Ms)\ (?:\p{Lu}[\w’'.-]*\ ){1,3}(?:\w+ly\ )?seconded  # Cllr Brook formally seconded
    """,
    regex.VERBOSE,
)
_OUTCOME = regex.compile(
    r"""
      \b(?:CARRIED|LOST)\b
    | \b(?:motion|amendment|proposal|proposition)\ (?:was\ )?(?:\w+\ ){0,2}(?:carried|lost|defeated|fell)\b(?!\ out)
    """,
    regex.VERBOSE,
)
_COUNTED_VOTE = regex.compile(
    r"""
      \b\d{1,3}\ (?:votes?\ (?:for|to|in\ favour|against)|against|abstentions?)\b    # by 9 votes to 1
    | \b(?:against|abstain(?:ed|ing)?|abstentions?|noes)[ :(–-]{1,4}\d{1,3}\b(?![.,/]\d) # Against: 4
    | \b(?:recorded|named|roll[ -]call)\ vote\ (?:was|being|having\ been)\ taken     # A recorded vote was taken
    | \b\d{1,3}\ (?:members|councillors)\ (?:voted|voting)\b                         # 12 members voted for
    | \bfor\ the\ (?:motion|amendment)[ :(–-]{1,4}\d{1,3}\b                          # For the motion (12)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_VOTES_AGAINST = regex.compile(  # printed once for each vote
    r"""
      \b\d{1,3}\ (?:votes?\ to|(?:votes?\ |members?\ )?(?:voted\ |voting\ )?against)\b   # 4 against
    | \b(?:against|for\ the\ amendment)[ :(–-]{1,4}\d                                    # Against: 4
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NAMED_VOTE = regex.compile(
    r"""
      \b(?:recorded|named|roll[ -]call)\ vote\ (?:was|being|having\ been)\ (?:taken|held|called|requested)
    | ^(?:those\ )?(?:voting\ )?against(?:\ the\ \w+)?[ :(–\d)-]{1,10}(?:councillor|cllr|mr)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_DECLARATION = regex.compile(
    r"""
    (?:Councillor|Cllr)s?\.?\ \p{Lu}[^.]{0,120}?                            # Councillor Brook
    \b(?:declared|disclosed)\ (?:an?|his|her|their)\ [\w ,-]{0,40}interest  # declared a personal interest
    """,
    regex.VERBOSE,
)
_APPLICATION_OUTCOME = regex.compile(r"\b(?:grant|refus|approv|permi)", regex.IGNORECASE)
_NOT_IN_RESOLUTION = regex.compile(
    r"""
      \b\d{1,3}\.?\ (?:\p{Lu}{2,}\ ){2}\p{Lu}{2}                        # 10. DISPOSAL OF LAND
    | .\ RESOLVED\b
    | \b[Mm]eeting\ (?:closed|ended|concluded|finished|terminated)\ at\b
    | \bReasons?\ for\ (?:the\ )?[Dd]ecisions?\b
    """,
    regex.VERBOSE,
)


def check_decisions(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report wording of a decision, motion, vote, declaration or application that gave no record."""
    for item in minutes.items:
        texts = [paragraph.text for paragraph in item.paragraphs]
        for check in (_check_resolutions, _check_motions, _check_votes, _check_declarations, _check_applications):
            yield from check(item, texts)
    if not any(item.resolutions for item in minutes.items):
        yield from _check_narrated_decisions(minutes)


def _check_narrated_decisions(minutes: Minutes) -> Iterator[Diagnostic]:
    """In minutes without any resolution, report paragraphs that read like decisions."""
    paragraphs = [one for item in minutes.items for one in item.paragraphs if _NARRATED_DECISION.match(one.text)]
    if len(paragraphs) >= MIN_NARRATED_DECISIONS:
        yield Diagnostic(
            code="decision-unclaimed",
            message=f"No resolution was found in the minutes, but {len(paragraphs)} paragraphs read like decisions.",
            where=paragraphs[0].where,
            counts={"cues": len(paragraphs), "found": 0},
        )


def _check_resolutions(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    cues = _count(_DECISION_CUE, texts, ("resol", "decided", "decision", "agreed", "recommended", "ordered", "pender"))
    if cues > len(item.resolutions):
        yield _unclaimed("decision-unclaimed", item, "a decision", cues, len(item.resolutions))
    elif stray := _stray_clauses(item, texts):
        yield _unclaimed("decision-unclaimed", item, "a decision", cues + stray, len(item.resolutions))
    for one in item.resolutions:
        if one.text.rstrip("-– ").endswith(":"):
            yield implausible("resolution", one.text, "ends with a colon, so it may be cut short", one.where)
        elif match := _NOT_IN_RESOLUTION.search(one.text):
            yield implausible("resolution", one.text, f"runs on into {quoted(match[0])}", one.where)


def _stray_clauses(item: MinuteItem, texts: Sequence[str]) -> int:
    """The number of paragraphs that start with "That" and are in no resolution or motion."""
    clauses = [key_of(text[match.end() :][:COMPARED_CHARS]) for text in texts if (match := _THAT_CLAUSE.match(text))]
    if not clauses:
        return 0
    held = key_of(" ".join([*(one.text for one in item.resolutions), *(one.text or "" for one in item.motions)]))
    return sum(clause not in held for clause in clauses)


def _check_motions(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    seconded = sum(motion.seconder is not None for motion in item.motions)
    if (cues := _count(_NAMED_SECONDER, texts, ("seconde",))) > seconded:
        yield _unclaimed("motion-unclaimed", item, "a seconded motion", cues, seconded)
    decided = sum(motion.outcome is not None for motion in item.motions)
    cues = _count(_OUTCOME, texts, ("carried", "lost", "defeated", "fell")) if decided < len(item.motions) else 0
    if cues > decided:
        yield _unclaimed("motion-unclaimed", item, "the outcome of a motion", cues, decided)
    for motion in item.motions:
        if motion.proposer and motion.seconder and motion.proposer.name == motion.seconder.name:
            yield implausible("seconder", motion.seconder.name, "is also the proposer", motion.where)


def _check_votes(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    votes = [motion.vote for motion in item.motions if motion.vote is not None]
    sides: list[VoteSide] = [side for vote in votes for side in (vote.ayes, vote.noes, vote.abstentions)]
    words = ("vot", "against", "abst", "noes", "for the motion", "for the amendment")
    if not any(side.count is not None or side.people for side in sides):
        if cues := _count(_COUNTED_VOTE, texts, words):
            yield _unclaimed("vote-unclaimed", item, "a count of votes", cues, 0)
    elif not any(side.people for side in sides) and (cues := _count(_NAMED_VOTE, texts, words)):
        yield _unclaimed("vote-unclaimed", item, "a named vote", cues, 0)
    elif (cues := _count(_VOTES_AGAINST, texts, words)) > len(votes):
        yield _unclaimed("vote-unclaimed", item, "a count of votes", cues, len(votes))


def _check_declarations(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    if not item.declarations and (cues := _count(_DECLARATION, texts, ("declared", "disclosed"))):
        yield _unclaimed("declaration-unclaimed", item, "a declaration of interest", cues, 0)


def _check_applications(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    decided = any(_APPLICATION_OUTCOME.search(resolution.text) for resolution in item.resolutions)
    if decided and not item.applications and item.title and find_references(item.title):
        yield _unclaimed("application-unclaimed", item, "a planning application", 1, 0)
    elif decided and any(one.outcome is None for one in item.applications):
        found = sum(one.outcome is not None for one in item.applications)
        yield _unclaimed("application-unclaimed", item, "the outcome of an application", len(item.applications), found)


def _count(pattern: regex.Pattern[str], texts: Sequence[str], words: Sequence[str]) -> int:
    """The number of texts that match. The pattern is tried only on texts with one of the words, for speed."""
    return sum(contains_any(text.lower(), words) and pattern.search(text) is not None for text in texts)


def _unclaimed(code: str, item: MinuteItem, what: str, cues: int, found: int) -> Diagnostic:
    name = f"Minute {item.number}" if item.number else f"The minute {quoted(item.title or '')}"
    message = f"{name} has the wording of {what} that was not extracted."
    return Diagnostic(code=code, message=message, where=item.where, counts={"cues": cues, "found": found})
