"""Declarations of interest in the English and Welsh sentences that clerks use."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import PersonText, find_people, parse_people, parse_role, starts_with_person
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE, CLLRS
from agendaparse.grammar.sentences import sentences

_VERB = regex.compile(
    r"""(?ix) \b (?:(?:also|further|both|each|all|then|voluntarily|had|has|have)\s+){0,3}
    (?: declar(?:ed|es|ing) | disclose[ds] | advised | stated | announced | indicated | informed | expressed
      | registered | reported | explained | noted | confirmed | said | mentioned | highlighted | clarified | intimated
      | notified | pointed\s+out | placed\s+on\s+record | gave\s+notice\s+of | wished\s+to\s+declare
      | (?:referred\s+to | reminded\s+(?:the\s+)?\p{L}+\s+of) (?=\s+(?:his|her)\s)  # "referred to his interest"
      | ddatgan | datganodd | datganwyd | gwnaeth (?=\s.*\bddatganiad)
      | made (?=\s+an?\s+(?:[\p{L}-]+\s+){0,2}(?:declaration|disclosure|transparency\s+statement))
      | raised | recorded(?=\s+an?\s) | asked (?=\s+(?:that\s+it|for\s+it\s+to)\s+be\s+(?:recorded|noted|minuted))
      | (?:had|has) (?=\s+an?\s+(?:[\p{L}-]+\s+){0,3}interest\b)      # "Cllr Ash had a personal interest"
    ) \b"""
)
_STRONG_VERB = regex.compile(
    r"\b(?:declar(?:ed|es|ing)|disclose[ds]|registered|ddatgan|datganodd|datganwyd|datganiad)\b", regex.IGNORECASE
)
_WELSH_INTEREST = "[bf]uddian|d?diddordeb|[cg]ysylltiad|[cg]yswllt"
_INTEREST = regex.compile(
    rf"""(?ix) \b (?: interests?\b | transparency\b | predetermin\w+ | (?:declaration|connection)\b | {_WELSH_INTEREST}
    | (?:was|is|were|are|been|being) \s+ (?:also\s+)?                                # "she was a trustee"
      (?: an? | the | one\s+of | appointed | members? | trustees? | governors? | employed | director | chair\w* | owner
        | related | acquainted | known | married | friend\w* | in\s+receipt | neighbours? | patients? | tenants? | close
      ) \b
    | as \s+ an? \s+ (?:member|trustee|governor|director|employee|tenant|landlord) \b    # "as a governor"
    | (?:lived|lives|worked|works|owned|owns|knew|knows|held|holds|sat|sits|rented|rents|had|has) \b  # "he rents"
    )"""
)
_NEXT_ACTION = regex.compile(  # what the member did next is not part of the interest
    r"""(?isx) (?: ^ | [,;]\s+ | [,;]?\s+and\s+ ) (?: (?:therefore|then|so|she|he|they|would) \s+ )*
      (?: left | leave | withdr\w+ | vacated | retired | remained | stayed           # "and then left the room"
        | took\s+no | take\s+no | did\s+not | abstain\w* ) \b .* $
    | (?: ^ | ,\s+ | \s+(?=ac?|gan|fe) ) (?: (?:ac?|gan|fe\s+wnaeth) \s+ )*
      (?: ni\s+chymer | ymatal | g?adael | gadawodd ) .* $                           # "a gadawodd yr ystafell"
    """
)
_ALREADY = regex.compile(  # the declaration is recorded elsewhere
    r"""(?ix) \b (?: having\s+(?:already\s+|previously\s+|earlier\s+)?declared | after\s+declaring
      | (?: should\s+read | (?:amend|correct)\w+\b .{0,120}? \sto\s+(?:show|read|record) )  # in the last minutes
        \b .{0,80}? \bdeclared ) \b"""
)
NAMED_INTEREST: regex.Pattern[str] = regex.compile(rf"\b(?:interests?\b|(?-i:DPI)\b|{_WELSH_INTEREST})", regex.I)
"""The word "interest" in English or Welsh."""
_NONE = regex.compile(
    r"""(?ix) \b (?: no(?![.\s]*\d) | none | nil | not\s+any ) \b .{0,60}
      \b (?:declar|interest|made|received|disclos)                       # "None were made", but not "Item No. 5"
    | ^ \s* (?:there\s+were\s+)? (?:none|nil) \b | there\s+were\s+none
    | \b no \s+ (?:other\s+|further\s+)? (?:declarations|interests)
    | ^ \s* (?:dim|ni\s+) \b                                             # "Ni ddatganwyd buddiant"
    """
)
_HAS_NONE = regex.compile(  # "he did not have an interest", but not "... but was a member of the club"
    r"(?:s?he|they)\s(?:did|does|do|would)(?:\snot|n['’]t)\s(?:have|hold)\b(?:(?!\b(?:but|although|however|other)\b).)*"
)
_COLLECTIVE = regex.compile(  # "All Members", "Several Labour councillors"
    rf"""(?ix) ^ (?: (?:all|several|some|those|both|various|other|the\s+following|the|each) \s+ )*
    (?:[\p{{L}}'’-]+\s+){{0,3}}? (?: members? | {CLLRS} | committee | board | trustees | aelodau ) \b"""
)
_HAD = regex.compile(
    r"^(?:that\s+)?(?:she|he|they|they\s+each|s/he|both)\s+(?:had|have|has)\s+(?=(?:an?|the|no)\s)", regex.IGNORECASE
)
_THAT = regex.compile(
    r"^(?:that|the\s+(?:committee|meeting|panel|council)\s+that|members\s+that|to\s+the\s+\w+\s+that|fod|bod)\s+",
    regex.IGNORECASE,
)
_REQUEST = regex.compile(
    r"\b(?:were|was|are|is)\s+(?:asked|invited|reminded|requested)\b|\bshould\s+declare\b|\basked\s+(?:whether|if)\b",
    regex.IGNORECASE,
)
_ADVICE = regex.compile(
    rf"\b(?:should|must|rules|guidance|advice|any|members|{CLLRS}|o[fn]\s+interests)\b", regex.IGNORECASE
)
_OWN = regex.compile(r"\b(?:s?he|they|his|her|their)\b|^an?\s", regex.IGNORECASE)
_AFFIRMED = regex.compile(
    r"""(?x) \b (?:declared|made|had) \s+ an? \s+ (?:[\p{L}-]+\s+){0,4} (?:interest|transparency|connection) \b
    (?<! \b (?i:no|none|nobody|not|whether|if) \b [^,;]{0,120} )       # not "No Member declared an interest"
    | \b for \s+ (?:reasons\s+of\s+)? transparency \s+ that \b"""
)
_STATEMENT = regex.compile(  # "Cllr Ash is a governor", "Cllrs Ash and Elm had been lobbied"
    r"""(?x) (?:It\s+was\s+noted\s+that\s+)? (?P<who>.{3,120}?) \s
    (?P<what> (?: (?:is|was) \s+ (?:an?|the) \s+ (?!new|Cabinet|Executive|Lead) (?:\p{L}+\s+){0,2}
                    (?i:member|trustee|governor|director|employee|tenant|owner|landlord|patron)
                | (?:was|were|had\s+been) \s+ lobbied ) \b .* )"""
)
_DOT_LEADER = regex.compile(r"(?<![.…])(?:…|\.{3})[.…]{2,}\s*")
_MADE_BY = regex.compile(
    r"""(?ix) \b (?:interests?|declarations?) \b .{0,80}?
      \b (?:declared|made|received|disclosed|registered) \s+ (?:by|from) \b \s* :? \s*  # "Interests were declared by"
    | \b datganiad\w* \s+ o \s+ (?:ddiddordeb|fuddiant) \s+ gan \s+ (?:y\s+)?              # the same in Welsh
    """
)
_BEFORE_INTEREST = regex.compile(r"^\s*(?:\(|in\s+(?:respect\s+of|relation\s+to)|in|on|for|regarding)\s*", regex.I)
_OF_OFFICE = regex.compile(r"\b(?:oath|acceptance)\s+of\s+office\b", regex.IGNORECASE)  # no interest is declared
_EMPTY = regex.compile(r"n/?a|not\s+applicable|no|[-–—]*", regex.IGNORECASE)
_FINAL_AND = regex.compile(r",?\s+and\s*$")
_INTEREST_WORD = regex.compile(
    r"""(?ix) item | interest | minute | application | pecuniary | personal | prejudicial | owner\b
    | neighbour | adjacent | famil(?:y|ial)
    | eitem | diddordeb | cofnod | rhagfarn | perchennog | tirfeddiannwr | cymydog | wrth\s+ymyl | teulu"""
)
_CONNECTION = regex.compile(
    r"""(?ix) (?: (?:an?|the|is|was|has|had|as) \s+ ){0,3}
    (?: members? | trustees? | governors? | employ\w+ | directors? | owners? | chair\w*(?=\s+of\b)
      | tenants? | shareholder                                                       # "Member of the Trust"
      | worked | knows? | known | acquainted | related | lives? | lived
      | made | been | attended | spoken                                              # "had worked with the applicant"
    ) \b"""
)
_CHAIRING = regex.compile(r"in\s+the\s+chair\b|chair\w*\s+(?:of|for)\s+(?:the|this)\s+meeting\b", regex.IGNORECASE)
_APPLICATION_NUMBER = regex.compile(r"[^\s/]{0,20}\d/\S{0,20}\d")
_NEXT_MEMBER = regex.compile(
    rf"""(?x) (?:;|\s(?:and|&)) \s+ (?= {ANY_TITLE}\b [^;]{{3,40}} (?:\s[-–—]|\sre|:) \s )  # "...; Cllr Elm - item 6"
    | \s (?:but|although|however,?) \s+ (?= {ANY_TITLE}\b )          # "None were pecuniary, but Cllr Elm declared"
    """
)
_VERB_OMITTED = regex.compile(  # "Cllr Ash declared an interest in item 5, and Cllr Elm a personal interest in item 6"
    rf"(?:[,;]|,?\sand)\s(?P<who>{ANY_TITLE}\b[\p{{L}}.'’ -]{{3,40}}?(?<=\p{{Lu}}\S*))\s"
    r"(?=an?\s(?:[\p{L}-]+\s){0,3}interest\b)"
)
_NAME_AND_INTEREST = regex.compile(
    r"""(?x) (?:by\s+)? (?P<who>.{3,80}?) \s*
    (?: [–—:] | -(?!\p{L}) | (?<=\s)-                                                # "Cllr Ash - item 7"
      | , (?= \s (?i:agenda\s+)?                                                     # "Cllr Ash, personal"
              (?i:item|minute|personal|prejudicial|pecuniary|non-pecuniary|disclosable|as) \b )
      | (?<=\p{L}\s) (?<!Agenda\s) (?= (?:Agenda\s)?Item\s\d )                        # "Cllr Ash Item 7"
      | (?<=\p{L}\s) (?= (?:in|on) \s (?i:(?:agenda\s)?item|minute|relation) \b | as\san?\s )  # "Cllr Ash in item 7"
      | (?P<of> \b (?: in\s+respect\s+of | regarding | (?<=\p{L}\.?\s)re | ynghylch | parthed ) \b )
    ) \s* (?P<what>.{4,}) $"""
)
_NAME_AND_ANY_TEXT = regex.compile(r"(?P<who>[^()]{3,120}?)\s(?:[-–—]\s(?P<what>.{3,})|\((?P<what>[^()]{3,})\)[.;]?)")
_NOTE_ON_MEETING = regex.compile(  # what somebody did at the meeting, which is no interest
    r"""(?ix) apolog | absent | substitut | arriv | \b (?:joined|left|meeting|in\s+the\s+chair) \b
    | ^ (?:welcomed|thanked|reminded|asked|opened) \b"""
)
_DECLARED_INTEREST = regex.compile(r"(?:also\s+)?declared\s+an?\s+(?:[\p{L}-]+\s+){0,4}interest\b")
_DISCLAIMER = regex.compile(  # "... and stated that he had no pecuniary interest"
    r"(?<=\b(?:interest|declared\sthat)\b.*),?\s+(?:and|but)\s+(?:\p{Ll}+\s+){0,6}no\s.*"
)
_OFFICE_BEFORE = regex.compile(rf"(?:{ANY_CLLR}:?\s*)?")
_PREAMBLE = regex.compile(r"^(?:In|For|With|During)\s[^,]{3,80},\s*")  # "In the interest of openness, "
_WELSH_OBJECT = regex.compile(rf"\s(?:{_WELSH_INTEREST}|ddatganiad|[fb]od\b|ei\b|eu\b)")
_FOLLOWING = regex.compile(r"\bthe\s+following\b", regex.IGNORECASE)
MIN_NAME_SHARE = 0.6  # share of the text before an interest that must be the name


@dataclass(frozen=True, slots=True)
class DeclarationText:
    """One declaration.

    Attributes:
        person: Who declared; None for a collective one.
        who: Who declared, as printed.
        interest: The interest in the council's words, or None.
    """

    person: PersonText | None
    who: str
    interest: str | None


def find_declarations(text: str, *, strict: bool = False, names: Sequence[PersonText] = ()) -> list[DeclarationText]:
    """Find the declarations of interest in a paragraph.

    Args:
        text: A paragraph.
        strict: Outside an item on declarations only a formal "declared an interest" counts.
        names: People known to attend, so that untitled names and initials are known too.

    Returns:
        One entry for each person of each sentence; a collective one where a sentence names nobody.
    """
    if strict and not has_formal_declaration(text):
        return []
    text = _VERB_OMITTED.sub(r". \g<who> declared ", _DOT_LEADER.sub(" – ", text))
    clauses = (one.strip() for _, sentence in sentences(text) for one in _NEXT_MEMBER.split(sentence))
    return [declared for one in clauses for declared in _in_sentence(one, strict, names)]


def has_formal_declaration(text: str) -> bool:
    """Whether a paragraph has a formal declaration, with a verb such as "declared" and the word "interest"."""
    named = "nterest" in text or "uddiant" in text or "iddordeb" in text or "DPI" in text
    return named and _STRONG_VERB.search(text) is not None


def declares_nothing(text: str) -> bool:
    """Whether a text says that there is no interest: "None", "N/A", "No interests declared"."""
    return _EMPTY.fullmatch(text.strip(" .")) is not None or _NONE.search(text) is not None


def _in_sentence(sentence: str, strict: bool, names: Sequence[PersonText]) -> list[DeclarationText]:
    if (made := _made_by(sentence, names)) and not _NONE.search(sentence):
        return made
    if _DECLARED_INTEREST.search(sentence) or "declared that" in sentence:
        sentence = _DISCLAIMER.sub("", sentence)
    verbs = list(_VERB.finditer(sentence))
    if not verbs or _is_nil(sentence) or _REQUEST.search(sentence):
        return [] if strict or _NONE.search(sentence) else _in_list(sentence, names) or _in_statement(sentence)
    if strict and (_ALREADY.search(sentence) or not has_formal_declaration(sentence)):
        return []
    people = _people_in(sentence, verbs[0], names, strict=strict)
    found = _in_clauses(sentence, verbs, people, strict=strict)
    return found if found or strict else _in_statement(sentence)


def _is_nil(sentence: str) -> bool:
    """Whether a sentence says that there is no interest, and does not also record one or a transparency statement."""
    return _NONE.search(sentence) is not None and _AFFIRMED.search(sentence) is None


def _in_statement(sentence: str) -> list[DeclarationText]:
    """Read a connection that is stated as a fact, with no verb of declaring."""
    match = _STATEMENT.match(sentence)
    people = only_people(match["who"]) if match is not None else []
    return [DeclarationText(one, one.raw, match["what"].rstrip(".")) for one in people if match is not None]


def _in_clauses(
    sentence: str, verbs: Sequence[regex.Match[str]], people: Sequence[PersonText], *, strict: bool
) -> list[DeclarationText]:
    """Give the subject of each verb the words that follow it, up to the next subject."""
    clauses = _clauses(verbs, people)
    found: list[DeclarationText] = []
    for (verb, own, start), following in zip_longest(clauses, clauses[1:]):
        words = _trimmed_interest(
            sentence[start : following[1][0].start if following and following[1] else len(sentence)]
        )
        if is_denied(sentence, verb.end() - len(verb.group().split()[-1])) or _HAS_NONE.fullmatch(words or ""):
            continue
        if words is None or not _is_interest(verb.group(), words, strict=strict):
            continue
        found += [DeclarationText(person, person.raw, words) for person in own]
        if not own and not strict:
            found += _collective(sentence[: verb.start()], words)
    return found


def _is_interest(verb: str, words: str, *, strict: bool) -> bool:
    """Whether the words after a verb are an interest. After "said" or "explained" they must look like one."""
    if _OF_OFFICE.search(words) or (strict and NAMED_INTEREST.search(words) is None):
        return False
    if _STRONG_VERB.search(verb) is not None:
        return True
    is_advice = _ADVICE.search(words) is not None and _OWN.search(words) is None
    return _INTEREST.search(words) is not None and not is_advice


def _people_in(sentence: str, verb: regex.Match[str], names: Sequence[PersonText], *, strict: bool) -> list[PersonText]:
    """The people of a sentence. Its subject may be a list under one office, or "The Chair"."""
    people = find_known(sentence, names, find_people(sentence))
    if _is_verb_first(verb):
        start = verb.end()
        listed = parse_people(_WELSH_OBJECT.split(sentence[start:], maxsplit=1)[0])
        return [replace(one, start=start + one.start, end=start + one.end) for one in listed] or people[:1]
    listed = parse_people(sentence[: verb.start()])
    before = [person for person in people if person.start < verb.start()]
    if (before or not strict) and len(listed) > len(before):
        return [*listed, *people[len(before) :]]
    return people if before else [*_holder_as_subject(sentence, verb.start(), names), *people]


def _is_verb_first(verb: regex.Match[str]) -> bool:
    """Whether the subject follows a verb, as in Welsh: "Datganodd y Cyng. Onnen fuddiant"."""
    return verb.group().lower().startswith(("datgan", "gwnaeth"))


def _clauses(
    verbs: Sequence[regex.Match[str]], people: Sequence[PersonText]
) -> list[tuple[regex.Match[str], list[PersonText], int]]:
    """Each verb that has a subject of its own, with that subject and the index at which the interest starts."""
    clauses: list[tuple[regex.Match[str], list[PersonText], int]] = []
    for verb in verbs:
        start = clauses[-1][0].end() if clauses else 0
        if _is_verb_first(verb):
            subject = [one for one in people if one.start >= verb.end()]
            clauses.append((verb, subject, subject[-1].end if subject else verb.end()))
        elif (subject := [one for one in people if start <= one.start < verb.start()]) or not clauses:
            clauses.append((verb, subject, verb.end()))
    return clauses


def _collective(subject: str, words: str) -> list[DeclarationText]:
    """Read a declaration by a group: "All Members declared ...", "The following declared ...: Cllrs Ash and Elm"."""
    subject = _PREAMBLE.sub("", subject).strip(" ,")
    if _FOLLOWING.match(subject):
        interest, _, names = words.rpartition(":")
        return [DeclarationText(one, one.raw, interest) for one in only_people(names.strip(" -–"))]
    is_group = _COLLECTIVE.match(subject) is not None and not words.endswith("follows")
    return [DeclarationText(None, subject, words)] if is_group else []


def _holder_as_subject(sentence: str, verb_start: int, names: Sequence[PersonText]) -> list[PersonText]:
    """The person meant by "The Chair" or "The Leader" in a declaration, if the attendance list says who that is."""
    subject = _PREAMBLE.sub("", sentence[:verb_start]).strip()
    if not subject or _AFFIRMED.search(sentence) is None:
        return []
    role, post = parse_role(subject), subject.lower().removeprefix("the ")
    if role in ("chair", "vice_chair"):
        holders = [one for one in names if one.role == role]
    else:
        holders = [one for one in names if post in ((one.position or "").lower(), (one.office or "").lower())]
    start = sentence.index(subject)
    return [replace(holders[0], raw=subject, start=start, end=start + len(subject))] if len(holders) == 1 else []


def introduces_declarers(text: str) -> str | None:
    """The interest in a sentence whose declarers are listed below it: "The following Members declared ...:"."""
    verb = _STRONG_VERB.search(text) if text.rstrip("-– ").endswith(":") else None
    if verb is None or not (_FOLLOWING.search(text[: verb.start()]) or _MADE_BY.search(text)):
        return None
    return text[verb.end() :].strip(" :-–") or text.strip(" :-–")


def _made_by(sentence: str, names: Sequence[PersonText]) -> list[DeclarationText]:
    """Read "Interests were declared by Cllr Ash (item 5) and Cllr Elm (item 6)"."""
    made = _MADE_BY.search(sentence)
    if made is None:
        return []
    rest = sentence[made.end() :]
    people = max(find_known(rest, names, find_people(rest)), parse_people(rest), key=len)
    found: list[DeclarationText] = []
    words: str | None = None
    for at in range(len(people) - 1, -1, -1):  # "by Cllrs Ash and Elm in item 5": it follows the last name
        end = people[at + 1].start if at + 1 < len(people) else len(rest)
        own = _trimmed_interest(
            _BEFORE_INTEREST.sub("", _FINAL_AND.sub("", rest[people[at].end : end])).strip(" ,;:.()")
        )
        words = own or words
        found.insert(0, DeclarationText(people[at], people[at].raw, words))
    return found


def _trimmed_interest(text: str) -> str | None:
    words = text.strip(" ,;:.")
    words = _FINAL_AND.sub("", words)
    words = _NEXT_ACTION.sub("", words)
    words = _THAT.sub("", words)
    words = _HAD.sub("", words).strip(" ,;:.")
    return words or None


def _in_list(sentence: str, names: Sequence[PersonText]) -> list[DeclarationText]:
    """Read a list without a verb: "Cllr Ash - item 7 - non-pecuniary, trustee", "Item 8 - Councillor Ash"."""
    if bracketed := [one for one in _with_notes_in_brackets(sentence) if _INTEREST_WORD.search(one.interest or "")]:
        return bracketed
    match = _NAME_AND_INTEREST.match(sentence)
    if match is None:
        return []
    who, what = match["who"], match["what"].strip(" .")
    listed = only_people(who)
    people = listed or find_known(who, names, find_people(who))
    if not people:  # "Item 8 - Councillors Ash and Elm", "Other interests - Councillor Ash, item 8"
        declarers = [DeclarationText(one, one.raw, who) for one in only_people(what)]
        return declarers or (_in_list(what, names) if NAMED_INTEREST.search(who) and starts_with_person(what) else [])
    is_interest = (
        match["of"] or _INTEREST_WORD.search(what) or _CONNECTION.match(what) or _APPLICATION_NUMBER.match(what)
    )
    if not match["of"] and _CHAIRING.match(what):
        return []
    if is_interest and (listed or (len(people) == 1 and len(people[0].raw) > MIN_NAME_SHARE * len(who))):
        return [DeclarationText(one, one.raw, what) for one in people]
    return []


def read_listed_interest(text: str) -> list[DeclarationText]:
    """Read names and any words after a dash or in brackets as a declaration: "Cllr Ash - Alder Housing Association".

    Use it only in an item that records nothing but declarations.
    """
    match = _NAME_AND_ANY_TEXT.fullmatch(_DOT_LEADER.sub(" – ", text))
    what = match["what"].strip(" .;") if match is not None else ""
    if match is None or declares_nothing(what) or parse_role(what) is not None or _NOTE_ON_MEETING.search(what):
        return []
    return [DeclarationText(one, one.raw, what) for one in only_people(match["who"]) if not one.position]


def _with_notes_in_brackets(sentence: str) -> list[DeclarationText]:
    """Read "Cllr Ash (item 7) and Cllr Elm (item 8)"."""
    people = only_people(sentence) if sentence.rstrip(".").endswith(")") else []
    if not all(one.raw.rstrip(".").endswith(f"{one.name} ({''.join(one.notes)})") for one in people):
        return []
    return [
        DeclarationText(one, one.raw, one.notes[0]) for one in people if one.notes and not _CHAIRING.match(one.notes[0])
    ]


def only_people(text: str) -> list[PersonText]:
    """The people of a text that consists of nothing else; otherwise an empty list."""
    people = parse_people(text)
    whole = people and _OFFICE_BEFORE.fullmatch(text, 0, people[0].start) and people[-1].end >= len(text.rstrip(" ."))
    return people if whole else []
