"""Mentions of a next meeting: whose meeting it is, and whether the sentence is about it."""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.names import WORDS_OF_MEETING, is_full_council
from agendaparse.grammar.meetings.nouns import BODY_NOUNS, SERVICE_WORDS
from agendaparse.grammar.names.words import ORGANISATIONS
from agendaparse.grammar.sentences import sentence_end
from agendaparse.grammar.text import contains_any, folded_words, initials_of

STEM_CHARS = 5  # that two forms of a word share
LEAD_CHARS = 200  # before a mention, in which its body may be named

_KINDS_OF_BODY = ORGANISATIONS.union(BODY_NOUNS, ("group",))
_NAME = rf"(?P<name> (?:\p{{Lu}}\S*\s){{1,5}} (?i:{'|'.join(sorted(_KINDS_OF_BODY))}) ) \b"

_MENTION = regex.compile(
    r"""
      (?P<passing> \b (?: at | to | on | by | until | before | (?<!\b(?:dates?|time|venue)\s) for )
                   \s (?: (?:the|its|our|their) \s )? )?                        # "deferred to the"
      (?: \b (?P<owner>\p{L}++) ['’]s \s | \b (?P<owner>their) \s )?            # "Trust's"
      \b next \s+ (?P<kind> (?: (?! (?:the|an?|is|will|next) \s )
                                [\w&'’()/,\-]++ \.? \s+ ){0,8}? )               # "next Harbour Board"
      meetings? \b
      (?= \s of \s (?P<of> (?:(?!\s-\s)[^.,:;(–\d]){1,100} ) | )                # "of the Estuary Trust is on"
    | \b date \s (?:of|for) \s (?:the\s)? next \b (?! [^.:]{0,90} \bmeeting )
      (?= (?P<of> [^.:;(–\d]{0,100} ) )                                         # "Date of next Cabinet"
    | \b cyfarfod \s+ nesaf
    """,
    regex.IX,
)
_ACCOUNT = regex.compile(  # of a body, in the same sentence as a mention or in the one before
    rf"""
    (?: \b (?: attended | reported \s (?:on|from) ) \s (?:\p{{Ll}}+\s){{0,5}} {_NAME}  # "attended the Estuary Trust"
      | (?: ^ | \.\s ) {_NAME} (?: : | \s (?: [-–] | (?:met|held|will\shold) \b ) )    # "The Hall Committee met"
    )
    [^.]* (?: \.\s (?:The|Its)\s )? $
    """,
    regex.VERBOSE,
)
_SEQUEL = regex.compile(r"\s*(?:(?:It|This)\s(?:is|will|would)\b|\w+day\b|\d)")  # "It will be on", "Monday 4 June"
_AFTER_NAME = frozenset(
    """is are was were will would shall should has had takes on at in to for be being as which scheduled arranged
    agreed confirmed due set""".split()
)
_OF_ANY_BODY = WORDS_OF_MEETING.union(
    "this our s year years month months two three formal normal usual bi face teams mtg future".split()
)
_OF_A_COMMITTEE = frozenset("committee sub panel board".split())
_OF_A_CABINET = frozenset(("cabinet", "executive"))  # one body, which minutes may call by both names
_OF_A_COUNCIL = frozenset("council assembly pc tc cc apm apcm".split())


class Mention(NamedTuple):
    """Words such as "the next meeting of the Trust".

    Attributes:
        start: Their offset in the text.
        rest: The rest of their sentence, as far as the next mention.
        end: The offset after that.
        body: The folded words that say which body meets. There are none in "the next ordinary meeting".
        is_passing: Whether the sentence is about something else: "The bench was deferred to the next meeting".
    """

    start: int
    rest: str
    end: int
    body: frozenset[str]
    is_passing: bool

    def is_of(self, council: str | None, committee: str | None) -> bool:
        """Whether it can be the meeting of a body, which it may name in full, in part or by its initials."""
        names = [folded_words(name) for name in (council, committee) if name]
        own = {word for words in names for word in words}
        own |= {word for word in self.body if any(_abbreviates(word, words) for words in names)}
        if committee is None:
            return self.body <= own or not self.body.isdisjoint(_OF_A_COUNCIL | _OF_A_COMMITTEE)
        if is_full_council(committee) or "annual" in own:  # the council takes up the business of its electors
            return self.body <= own | _OF_A_COUNCIL or (council is None and "council" in self.body)
        initials = initials_of(folded_words(committee))
        own |= {word for word in self.body if word in initials}  # "hr" for Human Resources Committee
        if _OF_A_CABINET.issuperset(folded_words(committee)):
            own |= _OF_A_CABINET
        is_parent = "council" in self.body and self.body <= {"council", *folded_words(council or "")}
        return self.body <= own | _OF_A_COMMITTEE and not is_parent

    def may_be_of(self, council: str | None, committee: str | None) -> bool:
        """Whether it names no other kind of body, despite unknown words: "next meeting of the new municipal year"."""
        kinds = self.body & (_KINDS_OF_BODY | SERVICE_WORDS)
        if self.body == {"council", "committee"}:  # "next Council and Committee meetings" includes every body
            return True
        return self._replace(body=kinds).is_of(council, committee)


def find_mentions(text: str) -> Iterator[Mention]:
    """Find the mentions of a next meeting, in printed order."""
    if not contains_any(text.lower(), ("next", "nesaf")):
        return
    matches = list(_MENTION.finditer(text))
    limits = [*(match.start() for match in matches), len(text)][1:]
    for match, limit in zip(matches, limits, strict=True):
        rest = text[match.end() : limit]
        rest = rest[: _statement_end(rest)]
        yield Mention(match.start(), rest, match.end() + len(rest), _body_in(match), bool(match["passing"]))


def _statement_end(text: str) -> int:
    """The end of the first sentence, or of the second if that goes on to give the date."""
    end = sentence_end(text)
    sequel = _SEQUEL.match(text, end)
    return sentence_end(text, sequel.end()) if sequel else end


def _body_in(mention: regex.Match[str]) -> frozenset[str]:
    """The words around "meeting" that name a body. A participle, as in "next scheduled meeting", does not."""
    before = folded_words(f"{mention['owner'] or ''} {mention['kind'] or ''}")
    after = takewhile(lambda word: word not in _AFTER_NAME, folded_words(mention["of"] or ""))
    if not before and not mention["of"]:
        lead = mention.string[max(mention.start() - LEAD_CHARS, 0) : mention.start()]
        if account := _ACCOUNT.search(lead):
            before = folded_words(account["name"])
    words = (word for word in (*before, *after) if word.isalpha() and len(word) > 1 and not word.endswith("ed"))
    return frozenset(words) - _OF_ANY_BODY


def _abbreviates(word: str, name: Sequence[str]) -> bool:
    """Whether a word is a form of one in a name ("service" for "services"), or can be the name's initials.

    The inner initials vary: "ahcc" or "acc" for Ambryhead Community Council.
    """
    if any(word[:STEM_CHARS] == other[:STEM_CHARS] for other in name):
        return True
    return bool(name) and len(word) <= len(name) + 1 and (word[0], word[-1]) == (name[0][0], name[-1][0])
