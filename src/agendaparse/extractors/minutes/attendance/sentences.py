"""Sentences that record attendance: "Apologies were received from ...", "Cllr Ash attended as substitute for ..."."""

from collections.abc import Iterator
from itertools import dropwhile

from agendaparse.document import Block
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster
from agendaparse.extractors.minutes.attendance.status import status_by_note, status_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import AttendanceKind, attendance_label
from agendaparse.grammar.attendance.substitutions import MENTIONS_SUBSTITUTE, find_substitutions
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.names.attendees import is_confirmed, people_listed, surname
from agendaparse.grammar.names.boundaries import starts_with_name
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import PersonText, find_people, is_job_title, parse_people, starts_with_person
from agendaparse.grammar.names.titles import ANY_CLLR, CLLR, CLLRS
from agendaparse.grammar.sentences import sentence_end, without_brackets

MENTIONS_ATTENDANCE = regex.compile(
    rf"""(?ix) apolog | regrets | ymddiheur | unable\s+to | virtual | remote | online | \bvia\b | video | telephone
    | \balso\b | attend | absen | substitut | \bplace\b | deputi | behalf | replac | eilydd | chair | presid | gadair
    | observer | \breserve | \balternate | \b(?:was|were)\s+(?:not\s+)?present\b | \bjoined\s+the\s+meeting\b
    | \sfor\s+{CLLR}"""
)
NOBODY = regex.compile(r"\b(?:none|no\s+apologies|there\s+were\s+no|nil|dim)\b", regex.IGNORECASE)
_REMOTE = regex.compile(
    r"""(?ix) \b (?: virtual(?:ly)? | remote(?:ly)? | online
      | (?:via|by|over|on) \s+ (?:zoom|(?:ms\s+|microsoft\s+)?teams|video\s*(?:link|conference)?|telephone) ) \b"""
)
_NOTE_MARK = regex.compile(r"\s[-–—]\s|[(\[]")  # "Ash - via Teams", "Ash [remote]"
_ATTENDED = regex.compile(
    r"""
    \b (?:was|were|had)? \s*
    \b (?: attend\w* | present | join\w*                # "was present online", "joined by video"
         | follow(?!ing)\w* | participat\w* | observed  # "followed the meeting remotely"
       ) \b
    """,
    regex.IX,
)
_ABSENT = regex.compile(
    r"""(?ix) \b (?:was|were) \s+ (?: (?:also\s+)? absent\b
                                 | not \s+ (?:present|in\s+attendance) (?=\s*(?:[.,;]|$|at\s+the\s+meeting)) )
    | \b (?:did|had) \s+ not \s+ (?: attend | (?:sen[dt]|given?|tender(?:ed)?) \s+ (?:\w+\s+)? apolog\w+ ) \b
    | \b (?: no \s+ apolog\w+ | apolog\w+ (?=[\p{L}\s]{1,24}\snot\s) ) (?:\s+for\s+absence)?
      (?: \s+ (?:was|were|ha[ds]|have|not|been|\p{L}+ed|given|sent) ){0,4} \s+ from \b  # "no apologies received from"
    """
)
_APOLOGY = regex.compile(
    r"""(?ix) \b (?: apolog(?:y|ies|i[sz]ed\s+for) | ymddiheuriad(?:au)?
                   | unable\s+to\s+(?:attend|be\s+present) | leave\s+of\s+absence
                   | (?:approv|accept|authoris|sanction)\w* \s+ the \s+ absences? \s+ of
                   | regrets (?=\s+(?:from|were)\b|\W*$) ) \b"""
)
_LEAVE = regex.compile(r"\bleave\s+of\s+absence\b", regex.IGNORECASE)
_NOT_ABSENCE = regex.compile(
    r"""(?ix) apolog\w+ \s+ for \s+ (?: late | arriv | (?:(?:hav|need)ing\s+to\s+)? leav | (?:an\s+)? early
                                   | the \s+ (?:error|delay|mistake) )
    | apologi[sz]ed (?! \s+ for \s+ (?:(?:his|her|their|the)\s+)? (?:absence|non-attendance)
                      \s* (?: [.,] | $ | (?:as|due|because|owing) \b | of \s (?-i:\p{Lu}) ) )
    | \b (?:leav\w+|left) \s+ (?:the\s+meeting\s+)? early \b
    | \b (?:latter|first|second|last) \s+ (?:half|part) \b             # "for the first part of the meeting"
    | \b late \s+ arriv\w+ | \b (?:arriv|join)\w* \s+ (?:the\s+meeting\s+)? later? \b
    | \b (?:be|running|for|of) \s+ late(?:ness)? \b
    | \b but \s+ (?:(?!not\b)(?-i:\p{Ll}+)\s+){0,5}? (?: able \s+ to | attended | joined | arrived ) \b
    | \b (?:attend|for) \s+ the \s+ next \b                            # another meeting
    """
)
_CLAUSE_BREAK = regex.compile(
    r"""(?ix) ; (?! \s* (?:and\s+)? (?-i:\p{Lu}) )  # "Cllr Ash; these were accepted", but not "Ash; and Elm"
    | [,;]? \s+ (?:and|with|but|whilst|while) \s+   # "Cllr Ash, with apologies", "Cllr Ash and for lateness"
      (?= (?:an\s+)?apolog | (?:\p{L}+\s+)? for \s+ (?:late|leaving|arriving|absence) )
    | ,\s+ (?=apolog)                               # "Cllr Ash was ill, apologies accepted"
    """
)
_NEW_SUBJECT = regex.compile(  # "Apologies came from Cllr Ash, and Cllr Elm attended online"
    r"(?:;|,\s+and|,?\s+but)\s+(?<=(?i:apolog).*)"
    rf"(?={ANY_CLLR}\b[^,;()]{{3,60}}\s(?:attended|joined|was|were|did|had(?=\snot))\b(?<!\bwho\s\w+))"
    rf"|,?\sand\s(?={CLLRS}\b[^;()]{{3,80}}\s(?:would|will)\s(?<!\b(?:who|they)\s\w+\s))(?<=(?i:apolog).{{0,300}})"
    rf"|,?\s(?:as|because)\s(?={ANY_CLLR}\b)(?<=\bchair.{{0,80}})"
    r"|(?:[,;]|,?\s(?:and|but))\s(?=no\sapolog)"
    r"|(?:,|,?\sand)\s(?=(?:\p{Lu}\S{1,30}\s){2,4}(?:apologi[sz]ed|(?:had\s)?sent)\s)(?<=apologi[sz]ed.{0,300})"
)
# The words before the absentees: "Apologies were received from", "approved the absence of Cllr Ash",
# "leave of absence was granted to Cllr Ash". They do not end at "Apologies for absence from the meeting".
_FROM = regex.compile(
    r"""(?ix) (?: (?:apolog(?:y|ies)|regrets|ymddiheuriad(?:au)?) \b [^.:]{0,80}?
               | apologi[sz]ed \s+ (?=for\s+the\s+absence\s+of) | ^ for \s+ absence \b [^.:]{0,30}? )
    (?: \bfrom\b (?!\s+the\s+meeting) | \bby\b | \bon\s+behalf\s+of\b | \bin\s+respect\s+of\b
      | \bfor\b (?!\s+(?:absence|non|inability|the\s+meeting|this\s+meeting)) | : | \bgan\b | \boddi\s+wrth\b
    ) \s* (?:the\s+absence\s+of\s+)?
    | \b (?:approv|accept|authoris|sanction)\w* \s+ the \s+ absences? \s+ of \s+
    | \b leave \s+ of \s+ absence \s+ (?:(?:was|be)\s+)? granted \s+ to \s+"""
)
_REASON = regex.compile(
    rf"""
    \s* ,? \s+
    (?: who \s+ (?:was|were|is|are|had|has)                            # "Cllr Ash, who was unwell"
      | due \s+ to | because | owing \s+ to                            # "Cllr Ash due to illness"
      | as \s+ (?:he|she|they) \s                                      # "Cllr Ash as she was away"
    ) \b
    [^,;()]*? (?= $ | [,;] | \s+ and \s+ (?:from\s+)? {ANY_CLLR} \b )  # up to the next name
    """,
    regex.IX,
)
_OWN_VERB = regex.compile(  # of a person who is the subject of a new clause
    r"\s+(?:then\s+)?(?:would|will|took|chaired|presided|presented|arrived|welcomed|(?:had\s+)?(?:advised|indicated))\b"
)
_SENT_APOLOGIES = regex.compile(
    r"""
    \s (?:had\s+)? (?:also\s+)? (?:sent|gave|given|tendered|submitted)
    \s+ (?:his|her|their) \s+ (?:apologies|regrets) \b  # "Cllr Ash had also sent her apologies"
    """,
    regex.VERBOSE,
)
# The first lower-case word after the names: "Cllr Ash sent", but none in "Cllrs Ash and van Elm (on leave)".
_FIRST_VERB = regex.compile(r"\s(?!(?:and|van|von|der)\s)\p{Ll}{2,}\b(?![^()]{0,80}+\))")
_REASON_FOR_ABSENCE = regex.compile(
    r"""(?x) \s (?: who | apologi[sz]ed | (?:was|were|is|are|had|has|could) \b .{0,80}? \b
    (?: ill | unwell | sick | hospital | holiday | vacation | away | abroad | work(?:ing)? | business | engage\w+
      | commit(?:ments?|ted) | unavailable | attend(?:ing)? ) ) \b"""
)
_CAME = regex.compile(
    r"""
    \b (?: late | delay | early | arriv | join | welcom  # "was delayed at work"
         | elect | co-?opt | appoint | chair             # "was co-opted"
         | next | error | mistake                        # "is away for the next meeting", "was listed in error"
       )
    """,
    regex.IX,
)
_WHO = regex.compile(r",?\s(?:who|would|will)\s")
_VERB = regex.compile(r"\b(?:had|has|have|sent|gave|tendered|submitted|apologi[sz]ed|was|were)\b")
_ALSO_PRESENT = regex.compile(
    r"""(?ix) \b (?:was|were|is|are)? \s* also \s+ (?:present|in\s+attendance|attended|attending) \b
    | (?P<plain> ,? \s+ (?: (?:was|were) \s+ (?:in\s+attendance|present)
                          | (?:(?-i:\p{Ll}+)\s+)? joined \s+ the \s+ meeting
                          | attended (?= \s* (?: [.(] | $ | until | from | for | the | under
                                             | as\s+(?:an\s+)?observer | at\s+the\s+invitation ) ) ) \b )"""
)
_SUBSTITUTE_NOTE = regex.compile(
    rf"""
      (?:with\s+)? (?P<who>.+?) \s+
      (?: substitut(?:ing|ed)                            # "with Cllr Elm substituting"
        | (?:attend\w+\s+)? as \s+ substitute )          # "Cllr Elm attended as substitute"
    | (?: sub(?:stitute)?                                # "Sub: Cllr Elm"
        | (?:substituted|replaced|represented) \s+ by )  # "replaced by Cllr Elm"
      \b \s* {LABEL_MARK}? \s* (?P<who>.+)
    """,
    regex.IX,
)
_CHAIRED = regex.compile(
    r"""(?ix) \b (?P<by> (?:chaired|presided\s+over) \s+ by \s+ | cymerwyd \s+ y \s+ gadair \s+ gan \s+ (?:y\s+)? )
    | \b in\s+the\s+chair \b | \b presid(?:ed|ing) \b | \b took\s+the\s+chair \b | \b chaired\s+the\s+meeting \b
    | yn\s+y\s+gadair"""
)
_FOR_PART_OF_MEETING = regex.compile(r"\s+(?:for|until)\b(?!\s+(?:the|this)\s+meeting)")
_BEFORE_VERB = regex.compile(r"\s*(?:,[^,.;]{3,40},)?\s*(?:then\s+)?")  # "Cllr Ash, Vice Chair, chaired the meeting"


def read_sentences(
    block: Block, roster: Roster, *, substitutes_expected: bool = False, apologies_expected: bool = False
) -> bool:
    """Add what the sentences of a block say about attendance to a roster.

    Args:
        block: A paragraph.
        roster: Receives the people.
        substitutes_expected: Whether the block is under a heading on substitutes.
        apologies_expected: Whether it is under one on apologies, where a reason for absence is enough.

    Returns:
        Whether any sentence named somebody.
    """
    text = block.text
    start = 0
    found = False
    absent: list[PersonText] = []  # who sent apologies in this block
    sources = list(block.sources)
    while start < len(text):
        end = sentence_end(text, start)
        sentence = text[start:end].strip()
        if _read_substitutions(sentence, sources, absent, roster, expected=substitutes_expected):
            found = True
        else:
            for clause in _NEW_SUBJECT.split(sentence):
                is_read = _read_attendance(clause, sources, absent, roster)
                if not is_read and apologies_expected and (excused := _excused(clause, roster)):
                    _add_people(excused, "apologies", sources, absent, roster)
                    is_read = True
                found = is_read or found
        start = end + 1
    return found


def read_substitute_note(absent: PersonText, roster: Roster, sources: list[Block]) -> None:
    """Record a substitute named in brackets after an absent member: "Councillor Ash (substitute: Councillor Elm)"."""
    for note in absent.notes:
        match = _SUBSTITUTE_NOTE.fullmatch(note)
        is_name = absent.role == "substitute" and starts_with_person(note)  # "(Councillor Elm - substitute)"
        people = people_listed(match["who"] if match else note) if match or is_name else []
        if len(people) == 1:
            roster.add_substitute(people[0], absent, sources)


def _read_substitutions(
    sentence: str, sources: list[Block], absent: list[PersonText], roster: Roster, *, expected: bool
) -> bool:
    """Read a sentence that names substitutes. Those without a named member replace the absent members in order."""
    if not expected and not MENTIONS_SUBSTITUTE.search(sentence):
        return False
    found = find_substitutions(sentence, expected=expected)
    if not found.pairs:
        return False
    _add_people(found.apologies, "apologies", sources, absent, roster)
    absent = absent or _only_absentee(roster)
    unpaired = [person for person, replaced in found.pairs if replaced is None]
    in_order = iter(absent if len(absent) == len(unpaired) else ())
    for person, replaced in found.pairs:
        roster.add_substitute(person, replaced or next(in_order, None), sources)
    return True


def _only_absentee(roster: Roster) -> list[PersonText]:
    """The person who sent apologies, if there is just one: "Cllr Elm attended as her substitute" refers to them."""
    absent = [attendee.person for attendee in roster.entries if attendee.status == "apologies"]
    return absent if len(absent) == 1 else []


def _read_attendance(sentence: str, sources: list[Block], absent: list[PersonText], roster: Roster) -> bool:
    found = _find_attendance(sentence, roster)
    if found is None:
        return _read_chair(sentence, sources, roster)
    if found[0] == "virtual" and (mixed := _partly_remote(sentence, roster)):
        for person, kind in mixed:
            _add_people([person], kind, sources, absent, roster)
        return True
    _add_people(found[1], found[0], sources, absent, roster)
    return bool(found[1])


def _partly_remote(sentence: str, roster: Roster) -> list[tuple[PersonText, AttendanceKind]]:
    """Each person's status in "Cllrs Ash - via Teams and Elm were also present". Empty if all attended remotely."""
    verb = _ALSO_PRESENT.search(sentence)
    if verb is None or _REMOTE.search(sentence, verb.start()):
        return []
    people = people_listed(sentence[: verb.start()].rstrip())
    remote = {person.name for person in people if _REMOTE.search(" ".join((person.raw, *person.notes)))}
    if not remote:
        return []
    if remote == {people[-1].name} and not _NOTE_MARK.search(people[-1].raw):  # "Cllrs Ash and Elm via Teams"
        return []
    in_room = _kind_of_presence(verb, roster)
    return [(person, "virtual" if person.name in remote else in_room) for person in people]


def _kind_of_presence(verb: regex.Match[str], roster: Roster) -> AttendanceKind:
    """A plain "were present" lists the members, unless they have been listed."""
    members_known = any(attendee.status == "present" for attendee in roster.entries)
    return "also_present" if verb["plain"] is None or members_known else "present"


def _excused(sentence: str, roster: Roster) -> list[PersonText]:
    """The subject of a sentence such as "Cllr Ash was on holiday", unless the list of those present has them."""
    verb = _FIRST_VERB.search(sentence) if starts_with_name(sentence) else None
    if verb is None or not _REASON_FOR_ABSENCE.match(sentence, verb.start()) or _CAME.search(sentence):
        return []
    if not any(attendee.status == "present" for attendee in roster.entries):
        return []
    listed = {surname(attendee.person.name) for attendee in roster.entries}
    people = people_listed(sentence[: verb.start()])
    return [person for person in people if surname(person.name) not in listed and is_confirmed(person)]


def _add_people(
    people: list[PersonText], kind: AttendanceKind, sources: list[Block], absent: list[PersonText], roster: Roster
) -> None:
    for person in people:
        own_kind = "also_present" if kind == "present" and not person.office else kind
        status = status_by_note(person, status_of(person, own_kind, among_councillors=True))
        if status is None:
            continue
        role = person.role if person.role in ("chair", "vice_chair") and status in ("present", "apologies") else None
        roster.add(Attendee(person, status, role, person.position, person.substituting_for, sources))
        if kind == "apologies":
            absent.append(person)
            read_substitute_note(person, roster, sources)


def _find_attendance(sentence: str, roster: Roster) -> tuple[AttendanceKind, list[PersonText]] | None:
    """The status that a sentence gives, and to whom. Except for apologies, the people are before the verb."""
    apologises = _APOLOGY.search(sentence)
    if apologises and _is_note_on_attendee(sentence):
        apologises = None
    remotely = _ATTENDED.search(sentence) if _REMOTE.search(without_brackets(sentence)) else None
    verb = remotely or _ABSENT.search(sentence)
    kind: AttendanceKind = "virtual" if remotely else "absent"
    if verb is None and apologises:
        people = list(_apologies_from(sentence))
        if _LEAVE.search(sentence) and "apolog" not in sentence.lower():  # for those present it is for another day
            people = [person for person in people if roster.find(person, "present") is None]
        return "apologies", people
    if verb is None:
        verb = _ALSO_PRESENT.search(sentence)
        if verb is None:
            return None
        kind = _kind_of_presence(verb, roster)
    subject = sentence[: verb.start()]
    if verb.group().endswith("from"):
        return kind, people_listed(sentence[verb.end() :].strip())
    is_subject = kind == "absent"  # "As the Chair was absent, Cllr Ash presided"
    return kind, people_listed(subject) or find_people(subject if is_subject else sentence)


def _is_note_on_attendee(sentence: str) -> bool:
    """Whether an apology is only in brackets: "Cllrs Ash (apologies for lateness) and Elm were also present"."""
    words = without_brackets(sentence)
    return not _APOLOGY.search(words) and bool(_NOT_ABSENCE.search(sentence) and _ALSO_PRESENT.search(words))


def _apologies_from(sentence: str) -> Iterator[PersonText]:
    """The people who sent apologies for the whole meeting."""
    for clause in dropwhile(lambda clause: not _APOLOGY.search(clause), _CLAUSE_BREAK.split(sentence)):
        if (partly := _NOT_ABSENCE.search(without_brackets(clause))) is not None:
            yield from _apart_from_one(partly)
            continue
        if (sent := _SENT_APOLOGIES.search(clause)) is not None:
            yield from parse_people(clause[: sent.start()].rpartition(" that ")[2], listed=True)
        start = _FROM.search(clause.strip())
        if start is not None:
            names = clause.strip()[start.end() :].lstrip(" /:-")
            if (again := _FROM.match(names)) is not None:  # "Ymddiheuriadau gan / Apologies from Cllr Ash"
                names = names[again.end() :]
            if people := people_listed(_REASON.sub("", names)):
                yield people[0]
                yield from (person for person in people[1:] if not _OWN_VERB.match(names.partition(person.raw)[2]))
                continue
        if sent is None and not NOBODY.search(clause):
            subject = _VERB.split(clause)[0]
            named = (person for person in find_people(clause) if not is_job_title(person.name))
            yield from parse_people(subject, listed=len(subject) < len(clause)) or named


def _apart_from_one(remark: regex.Match[str]) -> list[PersonText]:
    """The absentees of a list in which one person only came late: "from Cllrs Ash, who would be late, and Elm"."""
    clause = remark.string
    start = _FROM.search(clause, 0, remark.start())
    names = clause[start.end() :] if start is not None else ""
    people = people_listed(names)
    before = [person for person in people if person.start < remark.start() - len(clause) + len(names)]
    is_personal = before and (len(before) < len(people) or _WHO.match(names, before[-1].end))
    return [person for person in people if person is not before[-1]] if is_personal else []


def _read_chair(sentence: str, sources: list[Block], roster: Roster) -> bool:
    """Read "The meeting was chaired by Ann Ash" or "Ann Ash in the Chair"."""
    chaired = _CHAIRED.search(sentence)
    if chaired is None or attendance_label(sentence) is not None:
        return False
    who = sentence[chaired.end() :] if chaired["by"] else sentence
    people = find_known(who, roster.people, find_people(who))
    if chaired["by"]:
        people = [person for person in people if person.start == 0] or parse_people(who, listed=True)[:1]
    elif len(people) > 1 or len(parse_people(sentence)) > 1:  # the chair is the one directly before the verb
        subjects = [person for person in people if _BEFORE_VERB.fullmatch(sentence, person.end, chaired.start())]
        people = subjects if sentence[chaired.start() :][:2] != "in" else []
    role = None if _FOR_PART_OF_MEETING.match(sentence, chaired.end()) else "chair"
    for person in people[:1]:
        roster.add(Attendee(person, "present", role, sources=sources))
    return bool(people)
