"""Who substituted for whom, in the sentences and lists that minutes use for it."""

from dataclasses import dataclass, field
from itertools import zip_longest

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.meetings.nouns import COMMITTEE
from agendaparse.grammar.names.attendees import people_listed
from agendaparse.grammar.names.parse import PersonText, parse_people, starts_with_person
from agendaparse.grammar.names.person import PARTICLE

MENTIONS_SUBSTITUTE = regex.compile(
    r"""(?ix) substitut | deputi[sz] | \b (?: subb(?:ed|ing) | replac | reserve | alternate | eilydd )
    | \b in \s+ (?:\w+\s+)? place \b | \b st(?:oo|an)d(?:ing)? \s+ in \b        # "in her place", "stood in"
    | \b represent (?:ed\s+by|ative) \b | attend\w* \s+ (?:the\s+meeting\s+)? on \s+ (?:\w+\s+)? behalf
    | \b present \s+ for \s+ (?-i:\p{Lu})                                       # "was present for Mr Oak"
    """
)
_WORD = rf"(?:{PARTICLE})*\p{{Lu}}[\p{{L}}\p{{M}}'’.\-]*"
_ASIDE = r"\s*\((?![^()]*(?i:substitut|deputi[sz]|replac|\bfor\s+C|in\s+place))[^()]*\)"
_NAMES = regex.compile(rf"{_WORD}(?:{_ASIDE}|(?:\s*,\s*|\s+)(?:(?:and|&)\s+)?{_WORD})*")
_SUBSTITUTE = r"(?:substitutes?|reserves?|alternates?|deputy|representative)(?:\s+members?)?"
_FOR = regex.compile(
    rf"""(?ix) (?: (?:substitut\w+|subb(?:ed|ing)|deputi[sz]\w+|{_SUBSTITUTE}|\bin)
                 (?:,[^,]+,|\s+at\s+the\s+meeting)? \s+ for
               | (?: in \s+ (?:the\s+)? place | instead | {_SUBSTITUTE} \s+ in \s+ the \s+ absence ) \s+ of
               | (?:attend\w*|present|acting) \s+ (?:the\s+meeting\s+)? (?:for|on\s+behalf\s+of)
               | replac(?:ed|ing|es?)
               | dros
    ) \s* :? \s* $"""
)
_FOR_ALONE = regex.compile(r"[\s(,–-]*(?:for|vice)\s*")
_BY = regex.compile(
    rf"""(?ix) (?: (?:substituted|replaced|represented|deputi[sz]ed) \s+ (?:for\s+)? (?:at\s+the\s+meeting\s+)? by
               | {_SUBSTITUTE} \s* (?:{LABEL_MARK}|was|were|being)  # "Cllr Ash, whose substitute was Cllr Elm"
               | [(,] \s* {_SUBSTITUTE}
    ) \s* $"""
)
_ACTED = regex.compile(
    rf"""(?ix) [\s,(]* (?:\p{{Ll}}+\s+){{0,6}}?
    (?: substitut(?:ed|ing) | deputi[sz](?:ed|ing) | st(?:oo|an)d(?:ing)?\s+in      # "with Cllr Elm substituting"
      | as \s+ (?:(?:a|the|his|her|their)\s+)? (?:\p{{Ll}}+\s+)? {_SUBSTITUTE}       # "Cllr Elm attended as substitute"
        (?! (?<=representative) \s+ of \b )
      | (?:was|were) \s+ (?:(?:a|the|his|her|their)\s+) {_SUBSTITUTE}
      | in \s+ (?:his|her|their) \s+ place | attend\w* \s+ on \s+ (?:his|her|their) \s+ behalf
    ) \b"""
)
_APOLOGIES_FROM = regex.compile(r"apolog(?![^;]*\blate)", regex.IGNORECASE)
_LIST_SEPARATORS = ("", ")", "),", ",", ";", "and")  # between two runs of names in one list
_AND_FROM = regex.compile(r"(?:,|\band)\sfrom\s$")
_FOR_WHOM = regex.compile(r",?\s\(?for\swhom\s")
_UNABLE = regex.compile(
    r"""(?x) \s (?: (?:was|were) \s unable \s to \s attend
                  | (?:had\s)? (?:sent|gave|given|tendered|submitted) \s (?:(?:his|her|their)\s)? apologies ) \b"""
)
_APPOINTED = regex.compile(r"\s(?:had\s)?(?:appointed|nominated)\s")  # "Cllr Ash had appointed Cllr Elm as ..."
_AS_OWN_SUBSTITUTE = regex.compile(rf"\s(?:to\sact\s)?as\s(?:his|her|their)\s{_SUBSTITUTE}")
_LASTING_CHANGE = regex.compile(  # of the membership of a body, rather than for this meeting
    rf"\bbe\s+appointed\b|\b(?:on|to)\s+the\s+(?:\p{{Lu}}\S*\s+(?:and\s+|&\s+)?)+(?:{COMMITTEE}|Authority)\b"
)
_NOT_NAMES = regex.compile(r"(?:Reserve|Substitute|Alternate)(?:\s+Members?)?$")


@dataclass(slots=True)
class Substitutions:
    """What a sentence says about substitutes.

    Attributes:
        pairs: Each substitute with the member replaced, or with None if the sentence does not name one.
        apologies: The people whose apologies the same sentence reports.
    """

    pairs: list[tuple[PersonText, PersonText | None]] = field(default_factory=list)
    apologies: list[PersonText] = field(default_factory=list)


@dataclass(slots=True)
class _NameRun:
    """Consecutive names in a sentence, with the words before and after them."""

    before: str
    people: list[PersonText]
    after: str = ""


def find_substitutions(sentence: str, *, expected: bool = False) -> Substitutions:
    """Read the substitutions in a sentence.

    Args:
        sentence: Such as "Apologies were received from Cllrs Ash and Elm, with Cllrs Fir and Oak substituting".
        expected: Whether the sentence is under a heading on substitutes, where "Cllr Ash for Cllr Elm" is one.
    """
    found = Substitutions()
    if _LASTING_CHANGE.search(sentence):
        return found
    runs = _runs(sentence)
    apologising = False
    for run, following in zip_longest(runs, runs[1:]):
        continues_list = apologising and run.before.strip() in _LIST_SEPARATORS
        continues_list = continues_list or (bool(found.apologies) and _resumes_apologies(run))
        apologising = continues_list or bool(_APOLOGIES_FROM.search(run.before) or _UNABLE.match(run.after))
        own = run.people
        if following is not None and _is_replaced_by(run, following):
            count = _pair_count(run, following)
            found.pairs.extend(zip(following.people[:count], own[-count:], strict=False))
            following.people = following.people[count:]
            following.before = ","
        elif following is not None and (_FOR.search(run.after) or (expected and _FOR_ALONE.fullmatch(run.after))):
            count = _pair_count(run, following)
            found.pairs.extend(zip(own[-count:], following.people[:count], strict=False))
            own = own[:-count]
            following.people = following.people[count:]
        elif _ACTED.match(run.after):
            count = max(1, len(own) // 2) if apologising and len(own) > 1 else len(own)
            found.pairs.extend((person, None) for person in own[-count:])
            own = own[:-count]
        if apologising:
            found.apologies.extend(own)
    return found


def _resumes_apologies(run: _NameRun) -> bool:
    """Whether a list of apologies continues after a clause on a substitute: "... substituted, and from Cllr Fir"."""
    return bool(_AND_FROM.search(run.before) or _FOR_WHOM.match(run.after))


def _is_replaced_by(run: _NameRun, following: _NameRun) -> bool:
    """Whether the people of one run are absent, and those of the next are their substitutes."""
    appointed = _APPOINTED.fullmatch(run.after) and _AS_OWN_SUBSTITUTE.match(following.after)
    acted_for = _FOR_WHOM.fullmatch(run.after) and _ACTED.match(following.after)
    return bool(_BY.search(run.after) or appointed or acted_for)


def _pair_count(first: _NameRun, second: _NameRun) -> int:
    """How many people on each side of "substituted for" or "substituted by" belong together."""
    return max(1, min(len(first.people), len(second.people)))


def _runs(sentence: str) -> list[_NameRun]:
    runs: list[_NameRun] = []
    end = 0
    for match in _NAMES.finditer(sentence):
        names = _NOT_NAMES.sub("", match.group()).rstrip(" ,")
        people = parse_people(names) if starts_with_person(names) and "," not in names else people_listed(names)
        if people:
            before = sentence[end : match.start()]
            if runs:
                runs[-1].after = before
            end = match.start() + len(names)
            runs.append(_NameRun(before, people, sentence[end:]))
    return runs
