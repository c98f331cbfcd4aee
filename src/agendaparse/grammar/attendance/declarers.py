"""Find who a sentence or a list entry about interests is about, as opposed to whom it only mentions."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import COMMITTEE
from agendaparse.grammar.names.known import find_holder, find_known, find_same
from agendaparse.grammar.names.parse import (
    PersonText,
    find_people,
    is_job_title,
    parse_people,
    parse_role,
    same_person,
    starts_with_person,
)
from agendaparse.grammar.names.person import NAME_PREFIX, PARTICLE, name_shaped, post_kind
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE, CLLRS

MAX_CONTEXT_CHARS = 200  # searched before or after a name

ADVERBS = r"(?:(?:also|further|both|each|all|then|once|again|\p{Ll}{3,12}ly)\s){0,3}"
"""Words between a subject and its verb, for a pattern."""

_BRACKETS = regex.compile(r"\s?\([^()]{1,200}\)")
_NOT_A_NAME = regex.compile(
    r"""
    \b (?: Personal | Prejudicial | Pecuniary | Disclos\w+ | Other | Non(?=-)  # "Cllr Ash Personal interest"
         | Both | Declared | Agenda | Items? | Minutes? | DPI                  # "Cllr Ash Item 4"
       ) \b
    """,
    regex.VERBOSE,
)
_NAME = rf"(?:{PARTICLE}{{0,2}}(?:{NAME_PREFIX})?\p{{Lu}}[\p{{L}}.'’-]{{0,40}}+\s?){{1,6}}+"
_AND = r"[,\s]*+(?:(?:and|&|a['’]r|ac?)\s)?"
_LIST = regex.compile(
    rf"""(?x) \b (?P<title> (?:(?:County|District|Borough|Parish|Town)\s)? {ANY_CLLR} | Messrs | Mesdames ) [.:]? \s*+
      {_NAME} (?:{_AND}{_NAME})*+                                               # "Cllrs Ash, B. Elm and Fir"
    | (?<= ^ | [,:]\s | \b(?:and|both|[Mm]ember)\s ) (?=\p{{Lu}}[\p{{L}}.]*\s\p{{Lu}})
      (?: {_AND} (?! (?:\p{{Lu}}\w*\s){{0,3}} {ANY_TITLE}\b ) {_NAME} )++       # "Ann Ash and Bo Elm"
    """
)
_PART_OF_LIST = regex.compile(r"\p{Lu}\S*+(?:\s\S++)*+")  # up to the spaces that replace a note
# The next word of a longer name: "Ash Grove", but not "Ash. The" or "Ash Councillor".
_CAPITALISED_NEXT = regex.compile(rf"(?<!\.) (?!{ANY_TITLE}\b)\p{{Lu}}\p{{Ll}}")
_PLURAL_TITLE = regex.compile(f"{CLLRS}|Messrs|Mesdames")
_SEPARATOR = regex.compile(rf"{_AND}(?:by\s)?")
_OWN_BUSINESS = regex.compile(r"\d|(?i:interest|personal|prejudicial|pecuniary|financial)")
_ENTRY_END = regex.compile(rf"(?r)(?:{_OWN_BUSINESS.pattern}|\d[a-z]|\))[,;]?\s(?:and\s)?")
_OWN_ITEM = regex.compile(r"(?i)[\s:–-]{1,3}(?:(?:agenda\s)?items?\s\d|an?\s(?:[\w-]+\s){0,4}interest)")
_NOTE_AT_END = regex.compile(rf"{_BRACKETS.pattern}\.?$")
_APPOSITION = r"(?:\s?\([^()]{1,120}\)|,[^,]{1,120},?)?"
_DECLARES = regex.compile(
    rf"""(?x) \s? {ADVERBS} (?: (?:ha[ds]\s)? {ADVERBS} (?i:declare[ds]|disclose[ds]|ddatgan)
                              | (?:was|were|is|are|w(?:ould|ill)\sbe) \s {ADVERBS} (?:declaring|disclosing) ) \b"""
)
_STARTS_REASON = regex.compile(  # "because the Mayor, |Cllr Elm"
    r"(?r)\b(?:as|because|since|while|whilst|when|after)\s(?:the(?:[\s-]\p{Lu}\p{Ll}+){1,4},\s)?"
)
_HAS_OWN_INTEREST = regex.compile(
    r""",? \s (?P<relative> who \s | having \s )?
        (?: (?: had | has | have | was | were | would | will | be | to | wished | needed ) \s ){0,3}
        (?: (?:declar|disclos) \w+ \b | an? \s (?:[\w-]+\s){0,4} interest \b )""",
    regex.VERBOSE,
)
_AFTER_UNTITLED = regex.compile(  # what shows that capitalised words are a name
    rf"""(?x) {_APPOSITION}
    (?: {_DECLARES.pattern}                                                     # "Ann Ash, Solicitor, declared"
      | \s? (?:\p{{Ll}}+ed|said) \s (?:that\s)? (?:s?he|his|her|an?\s[\w\s-]{{0,30}}interest) \b
      | \s?[-–—:]\s (?i: (?:(?:agenda\s)?item|minute) [^-–—]{{1,80}} [-–—,]     # "Ann Ash - Minute 16 - a tenant"
                       | (?:\w+\s){{0,2}} (?:member|governor|trustee|director|chair|employ\w+) \s (?:of|at|by) \b ) )"""
)
_UNNAMED = regex.compile(
    rf"""(?x) \b (?:
      (?P<pronoun> ^ (?: She | He | The\s(?:[Mm]ember|[Cc]ouncillor) ) | s?he )
    | (?P<pronouns> ^ (?: They | (?:Both|Each|Neither|These|(?:All\s(?:of\s)?the|The)\sabove) (?!\s\w+\s\p{{Lu}})
                                 (?:\s(?i:members?|{ANY_CLLR}))? ) | (?<=(?:,|and)\s) they )
    | (?P<group> (?!No\s) (?<!\b[Nn]o(?:ne)?\s(?:\w+\s){{0,3}})                        # "All Labour members present"
                 (?: (?i:all|several|some|those|various|other|the|each) \s (?:of\s)? ){{0,2}}
                 (?:\p{{Lu}}\p{{L}}+\s){{0,2}} (?i: members | {CLLRS} | {COMMITTEE} | trustees | aelodau )
                 (?: \s(?:of|who|present) \b (?: (?!\s[-–—]\s|{ANY_TITLE}\.?\s\p{{Lu}}) [^,;] ){{0,100}}?
                     (?=\s(?:declared|disclosed|had)\b) )? )
    | (?P<holder> [Tt]he (?: (?:\s(?:of|for))? [\s-]\p{{Lu}}\p{{Ll}}+ ){{1,6}} )    # "The Director of Parks"
    ) (?=\s\p{{Ll}})"""
)
_CLAUSE_START = regex.compile(
    r"""(?irx) (?: ^ | [,;:)\d”’–—-] | \d\S{1,8} | \b(?:but|although|however|transparency|openness|agenda|opted\smember)
                 | \b(?:noted?|reported|recorded)\sthat | ^both ) \s*"""
)
_CONJUNCTION = regex.compile(
    r"""
    (?r)                                                                                # matched backwards from the end
    (?: [,;]? \s (?P<word> and | & | a['’]r | but | although | however,? | whilst | while )  # "a trustee, but "
      | (?P<word>;) | ,                                                                      # "a trustee; "
    ) \s+ (?P<again> (?:also|by) \s )?                                                       # "a trustee and also "
    """,
    regex.VERBOSE,
)
_AGENT = regex.compile(
    r"""(?irx) (?: \b (?:interests?|declarations?|statements?) \b [^;]{0,120}
                   \b (?:declared|made|received|disclosed|registered|recorded|noted|than) \s (?:by|from)
                 | ^ (?:\w+\s){1,4} interests? \s (?:from|in\srespect\sof) | ^by | ^from
                 | \b declarations? \s (?:of\s(?:\S+\s){0,3}interests?\s)? (?:by|from)
                 | \b (?:datganodd|datganwyd|gwnaeth|wnaeth) | (?:ddiddordeb|fuddiant)\sgan            # Welsh
               ) :? \s (?:y\s)?"""
)
_LIKEWISE = regex.compile(r"(?r),?\sas\sdid\s")
_OWN_ENTRY = regex.compile(  # "... and Cllr Elm - item 6", "... and Cllr Elm a personal interest"
    r"""(?ix) \s? (?: [-–—:(] | (?:re|regarding|concerning)\b | as\s(?:an?|s?he)\s | an?\s(?:[\w-]+\s){0,4}interest
                    | (?:one|did\sso) \s (?:in|on|for)\b
                    | (?:in|on|for|with) \s (?:agenda|item|minute|re(?:lation|spect|gard)|connection) )"""
)
_OWN_SENTENCE = regex.compile(
    rf"""
    \s {ADVERBS}
    (?: (?:\p{{Ll}}+ed|said) \s (?:that|s?he|they|an?|in)   # " also explained that"
      | left | withdrew | took | stayed | remained | would  # " left the room"
    ) \b
    """,
    regex.VERBOSE,
)
_LINK_TO_BUSINESS = regex.compile(  # "... an interest in the rents and", with no reason that could name somebody
    r"""(?x) (?:.{0,60}\binterest)? (?P<word>\s(?:in|on|for|about|over|re|regarding)\s)
    (?: (?! \b (?: as(?!\s(?:s?he\sis\s)?an?(?:\s\w+){1,2}$) | because | with | by | between ) \b ) . ){1,120}"""
)
_HAD_INTEREST = regex.compile(r"\sha(?:d|s|ve)\san?\s(?:[\w-]+\s){0,4}interest\b")
_OBJECT = regex.compile(r"(?r)\b(?:of|to|with|against|about|by|from|for|knew|knows)\s")

SubjectKind = Literal["member", "person", "holder", "group", "pronoun", "pronouns"]
"""A `person` is not known to be a member, a `holder` is named by office, and a `group` is such as "All Members"."""


class Subject(NamedTuple):
    """One person, several who are named together, or words that stand for people."""

    kind: SubjectKind
    people: tuple[PersonText, ...]
    start: int
    end: int


def find_subjects(sentence: str, names: Sequence[PersonText]) -> list[Subject]:
    """The subject of each clause or entry in a sentence, given the people known to attend."""
    subjects: list[Subject] = []
    named = list(_grouped(sentence, find_named(sentence, names), names))
    for subject in sorted([*named, *_unnamed(sentence, names, named)], key=lambda candidate: candidate.start):
        if subjects and subject.start < subjects[-1].end:
            continue
        if subject.people and subjects and subjects[-1].kind in ("group", "holder") and is_agent(sentence, subject):
            subjects[-1] = subject  # "The Committee noted a declaration from Cllr Ash"
        elif _is_next_subject(sentence, subject, subjects[-1]) if subjects else _is_first_subject(sentence, subject):
            subjects.append(subject)
    return subjects


def find_named(sentence: str, names: Sequence[PersonText]) -> list[PersonText]:
    """Everybody whom a sentence names, with each name of a list under one title."""
    text = _NOT_A_NAME.sub(lambda word: word.group().lower(), sentence)
    listed: list[PersonText] = []
    for match in _LIST.finditer(_without_brackets(text)):
        if match["title"] and (_PLURAL_TITLE.search(match["title"]) or _DECLARES.match(text, match.end())):
            listed += _under_one_title(match, text)
        elif not find_people(match.group()):
            people = [
                _name_only(person, text, match.start())
                for person in parse_people(match.group(), listed=True)
                if name_shaped(person.name)
            ]
            if people and _AFTER_UNTITLED.match(text, people[-1].end):
                listed += people
    taken = {at for person in listed for at in range(person.start, person.end)}
    titled = [person for person in find_people(text) if taken.isdisjoint(range(person.start, person.end))]
    titled = [person for person in titled if not _starts_heading(person, text, names)]
    return find_known(text, names, [*listed, *titled])


def _starts_heading(person: PersonText, text: str, names: Sequence[PersonText]) -> bool:
    """Whether a title and a word that is no attendee's name run on in capitals: "Councillor Training Plan"."""
    runs_on = " " not in person.name and _CAPITALISED_NEXT.match(text, person.end) is not None
    return runs_on and bool(names) and not any(same_person(person, attendee) for attendee in names)


def _under_one_title(names: regex.Match[str], text: str) -> Iterator[PersonText]:
    """The people of a list. Its title is repeated for the part after each note, which would otherwise end it."""
    for part in _PART_OF_LIST.finditer(names.string, *names.span()):
        title = "" if starts_with_person(part.group()) or part.start() == names.start() else f"{names['title']}: "
        for person in parse_people(title + part.group(), listed=True):
            if (untitled := max(0, len(title) - person.start)) < len(person.raw):
                yield _name_only(
                    replace(person, raw=person.raw[untitled:], start=person.start + untitled),
                    text,
                    part.start() - len(title),
                )


def is_agent(sentence: str, subject: Subject) -> bool:
    """Whether a subject follows its verb: "An interest was declared by Cllr Ash", and always in Welsh."""
    return _AGENT.match(_before(sentence, subject)) is not None


def does_likewise(sentence: str, subject: Subject) -> bool:
    """Whether a subject repeats the declaration before it: "..., as did Cllr Elm"."""
    return _LIKEWISE.match(_before(sentence, subject)) is not None


def _is_first_subject(sentence: str, subject: Subject) -> bool:
    if subject.kind in ("pronoun", "pronouns") or _DECLARES.match(sentence, subject.end) or is_agent(sentence, subject):
        return True
    return _CLAUSE_START.match(_before(sentence, subject)) is not None


def _is_next_subject(sentence: str, subject: Subject, previous: Subject) -> bool:
    """After the first subject, a name is usually part of the interest: "as his wife, Cllr Elm, is a trustee"."""
    has_own = _DECLARES.match(sentence, previous.end) or _HAS_OWN_INTEREST.match(sentence, previous.end)
    if _gives_reason(sentence, subject) and not has_own:
        return True  # "Cllr Ash led the debate because Cllr Elm had an interest"
    if not subject.people:  # a pronoun can take over from a group that has not itself declared anything
        return subject.kind == "pronouns" and previous.kind == "group" and not _DECLARES.match(sentence, previous.end)
    if _DECLARES.match(sentence, subject.end) or does_likewise(sentence, subject):
        return True
    before = _before(sentence, subject)
    if not previous.people and before.rstrip().endswith((":", "-", "–")):
        return True  # "Two members declared an interest: Cllr Elm ..."
    if subject.kind == "member":
        if previous.kind == "holder" and before.endswith(" that "):  # "The Clerk said that Cllr Elm had an interest"
            return _HAD_INTEREST.match(sentence, subject.end) is not None
        if _OWN_ITEM.match(sentence, subject.end) and _ENTRY_END.match(before):
            return True  # "... item 3 Cllr Elm item 4"
    conjunction = _CONJUNCTION.match(before)
    return conjunction is not None and _starts_own_clause(sentence, subject, previous, conjunction)


def _gives_reason(sentence: str, subject: Subject) -> bool:
    """Whether a subject's interest is the reason for what somebody else did. A pronoun means that same person."""
    interest = _HAS_OWN_INTEREST.match(sentence, subject.end)
    if subject.kind in ("pronoun", "pronouns") or interest is None:
        return False
    return bool(interest["relative"] or _STARTS_REASON.match(_before(sentence, subject)))


def _starts_own_clause(sentence: str, subject: Subject, previous: Subject, conjunction: regex.Match[str]) -> bool:
    """Whether a name after "and" or a comma has a declaration of its own, although the verb is not repeated."""
    is_peer = subject.kind in ("member", previous.kind)
    if not (is_peer or _OWN_ENTRY.match(sentence, previous.end)):
        return False
    link = _LINK_TO_BUSINESS.fullmatch(sentence, previous.end, subject.start - len(conjunction.group()))
    if link is None and conjunction["again"]:
        return False  # "as he was lobbied by residents and by Cllr Elm"
    if link is not None and sentence.startswith(link["word"], subject.end):
        return True  # "an interest in the rents and Cllr Elm in the grants"
    if conjunction["word"] and _OWN_SENTENCE.match(sentence, subject.end):
        return True  # "and Cllr Elm said that she was a tenant"
    return _OWN_ENTRY.match(sentence, subject.end) is not None


def _grouped(sentence: str, people: Sequence[PersonText], names: Sequence[PersonText]) -> Iterator[Subject]:
    """Join the people who are listed together, unless each has a note of their own: "Cllr Ash (item 5)"."""
    groups: list[list[PersonText]] = []
    for person in people:
        gap = sentence[groups[-1][-1].end : person.start] if groups else ""
        if groups and _SEPARATOR.fullmatch(_without_brackets(gap)) and not _starts_list(sentence, groups[-1], person):
            groups[-1].append(person)
        else:
            groups.append([person])
    for group in groups:
        kind: SubjectKind = "member" if any(_is_member(person, names) for person in group) else "person"
        yield Subject(kind, tuple(group), group[0].start, group[-1].end)


def _starts_list(sentence: str, above: Sequence[PersonText], person: PersonText) -> bool:
    """Whether a name is separate from those just before it: "On the complaint against Cllr Ash, Cllr Elm said"."""
    gap = sentence[above[-1].end : person.start]
    has_note = "(" in gap and not parse_role(gap.partition(")")[0])
    if (has_note and not above[0].start and _NOTE_AT_END.match(sentence, person.end)) or _OWN_BUSINESS.search(gap):
        notes = _BRACKETS.finditer(sentence, person.end, person.end + MAX_CONTEXT_CHARS)
        return not any(_DECLARES.match(sentence, note.end()) for note in notes)
    first = Subject("person", (), above[0].start, above[-1].end)
    is_object = _OBJECT.match(_before(sentence, first)) is not None and not is_agent(sentence, first)
    return is_object and starts_with_person(person.raw)


def _is_member(person: PersonText, names: Sequence[PersonText]) -> bool:
    if person.office is not None:
        return True
    at = find_same(person, names)
    return at is not None and post_kind(names[at].position or "") != "paid"


def _unnamed(sentence: str, names: Sequence[PersonText], named: Sequence[Subject]) -> Iterator[Subject]:
    for match in _UNNAMED.finditer(sentence):
        if not match["holder"]:
            if match["group"]:
                yield Subject("group", (), *match.span())
            else:
                yield Subject("pronoun" if match["pronoun"] else "pronouns", (), *match.span())
        elif (parse_role(match.group()) or is_job_title(match.group())) and not any(
            match.start() < subject.start < match.end() for subject in named
        ):
            person = find_holder(match.group().lower().removeprefix("the "), parse_role(match.group()), names)
            holder = (replace(person, raw=match.group()),) if person else ()
            others = next((subject for subject in named if sentence[match.end() : subject.start] == " and "), None)
            if others is None:
                yield Subject("holder", holder, *match.span())
            else:
                yield others._replace(people=holder + others.people, start=match.start())


def _name_only(person: PersonText, text: str, offset: int) -> PersonText:
    """A person from a list that starts at an offset, without the words after the name."""
    start = offset + person.start
    end = start + len(person.raw.partition(",")[0].rstrip(" ."))
    return replace(person, raw=text[start:end], start=start, end=end)


def _without_brackets(text: str) -> str:
    """Replace each note in brackets by a comma, keeping all offsets."""
    return _BRACKETS.sub(lambda note: ", ".rjust(len(note.group())), text)


def _before(sentence: str, subject: Subject) -> str:
    return sentence[max(0, subject.start - MAX_CONTEXT_CHARS) : subject.start]
