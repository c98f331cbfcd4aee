"""What each line of an attendance block is: a label, names, a heading or a sentence."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest

from agendaparse.document import Block
from agendaparse.document.position import SECOND_IN_ROW
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.all_except import WHO_CLAUSE, split_at_exception
from agendaparse.grammar.attendance.labels import (
    AttendanceKind,
    attendance_label,
    has_only_label_words,
    is_label,
    join_scattered_label,
    label_before_names,
    names_a_status,
    split_at_labels,
)
from agendaparse.grammar.attendance.substitutions import MENTIONS_SUBSTITUTE, find_substitutions
from agendaparse.grammar.names.attendees import CLOSED_LIST, INITIALLED, is_mostly_names, people_listed
from agendaparse.grammar.names.boundaries import starts_with_name
from agendaparse.grammar.names.cells import forename_last, is_one_person
from agendaparse.grammar.names.job_titles import names_organisation, separate_post
from agendaparse.grammar.names.parse import parse_people
from agendaparse.grammar.names.person import OFFICE_ALONE, PersonText, is_job_title, parse_role, post_kind
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE, CLLR
from agendaparse.grammar.names.words import PARTIES
from agendaparse.grammar.sentences import sentence_end, without_brackets
from agendaparse.grammar.vocabulary import cached

MAX_STAFF_LABEL_CHARS = 100
MIN_COUNCILLORS = 3  # in a list that has no label
MIN_NAME_SHARE = 0.6  # of the characters of a line that is a list of names
MIN_FULL_NAMES = 5  # from which a text without a verb is a list, whatever else it has
OFFICE_LABEL_CHARS = 16  # within which "Councillors:" ends
MAX_LABEL_AND_NAME = 120  # characters
MAX_SURNAME_LINE = 60  # characters
_PUBLIC_COUNT = regex.compile(
    r"""(?ix) (?<=[^\s,]) ,? \s+
    (?! (?<=\.\s+) [^.]{10,40} public \s+ (?:was|were|attended) \b )     # not a sentence of its own
    (?: (?:plus|and|(?:together\s|along\s)?with|[&+])
        \s+ (?:\d{1,3}|\p{Ll}+(?:-\p{Ll}+)?)                             # "Ann Ash plus several members of the public"
      | \d{1,3}|one|two|three|four|five|six|seven|eight|nine|ten         # "Ann Ash, 3 members of the public"
    ) \s+ (?:other\s+)? members? \s+ of \s+ (?:the\s+)? public \b (?:\s*\((?P<who>[^()]*)\))?"""
)
_CONTACT_DETAILS = regex.compile(
    r"""
    \s* (?: \b (?: e\W?mail | tel(?:ephone)? | phone | mobile ) \b \s* [:.]  # "Email: clerk@example.org"
          | [(<]? (?<![\w.+\-]) [\w.+\-]++ @                                 # "(clerk@example.org)"
        ) .* $
    """,
    regex.IX,
)
_SENTENCE_AFTER_LIST = regex.compile(  # "PRESENT: Cllrs Ash and Elm. There were apologies from Cllr Fir."
    r"""(?ix) \b (?: apologies\b .{0,40} \bfrom | sent \s+ (?:\w+\s+)? apologies      # "Cllr Fir sent his apologies"
      | (?:was|were) \s+ (?:also\s+)? (?:absent|present|in\s+attendance)              # "Cllr Fir was absent"
      | also \s+ (?:present|in\s+attendance) | joined \s+ the \s+ meeting ) \b"""
)
_SENTENCE_IN_BRACKETS = regex.compile(
    rf"""(?x) \s* \( (?P<sentence>
        {ANY_TITLE}\b [^()]{{3,80}}?
        \s (?:attended|joined) \b [^()]*              # "(Cllr Fir attended by Zoom)"
      | (?i:absent|apologies) \s* : [^()]+            # "(Absent: Cllr Fir)"
    ) \)"""
)
_QUALIFIED_APOLOGY = regex.compile(
    r"""
    \b (?: late(?:ness)? | early                     # "apologies for lateness"
         | substitut\w+ | deputis\w+ | replac\w+     # "Cllr Elm deputising"
         | attend(?:ed|ing) | joined | in \s+ place  # "Cllr Elm attended in her place"
       ) \b
    """,
    regex.VERBOSE,
)
_ATTENDED_AS_VISITOR = regex.compile(
    r"""
    \b (?: also \s+ attended                                                # "Councillor Ash also attended"
         | attended \s+ (?:the\s+meeting\s+)? as \s+ (?:an\s+)? observers?  # "attended as an observer"
       ) \b
    """,
    regex.VERBOSE,
)
_AND_THE_FOLLOWING = regex.compile(
    rf"""(?x) (?<!\s) [,;]? \s (?:and|(?:together\s)?with) \s the \s (?:following|undermentioned) \s
    (?= (?:{ANY_CLLR}|Members) \s? :                    # "Mayor Ash in the Chair, and the following Councillors:"
      | (?:\p{{L}}+\s){{0,3}} (?:present|in\sattendance) : )    # "... with the following members present:"
    """
)
_BEFORE_LAST_LABEL = regex.compile(  # "Cllrs Ash, Elm and Fir In Attendance"
    r"\s(?=(?:In|IN|Also|ALSO)\s(?i:(?:in\s)?attendance|present)$)(?<=\s(?:and|&)(?:\s\p{Lu}[\p{L}'’.\-]*){1,4}\s)"
)
# The gap before a status that starts another list on the same line.
_STATUS_IN_LIST = regex.compile(
    r"""(?x)
    (?: [,;] \s (?=(?i:apologies|absent|in\sattendance)\b)  # "Ann Ash, apologies Bob Elm"
      | \s (?<=\p{Lu}[\p{L}'’-]+\)?\s|\)\s)                 # "Ann Ash Absent Bob Elm", "(Chair) Absent Bob Elm"
        (?<!Also\s|ALSO\s)                                  # not "Also In Attendance"
        (?=(?:Apologies|APOLOGIES|Absent|ABSENT|In\s[Aa]ttendance)\b)
    ) (?![^()]{0,200}+\))                                   # not in brackets: "Ann Ash (Chair, absent for item 4)"
    """
)
_TITLE_WITHOUT_SPACE = regex.compile(rf"(?={CLLR}|Mrs?\b)(?<=\p{{Ll}}{{3}})")  # "fromCllr Ash"
_STATUS_FIRST = regex.compile(r"(?:present|(?:in\s+)?attendance)\s*(?::|$)", regex.IGNORECASE)
_RUNNING_TEXT = regex.compile(r"(?:\s\p{Ll}{4,}+\b){2}")  # more than "van der" or "in the"
_LOWER_CASE_WORD = regex.compile(r"\s(?!and\b)\p{Ll}{3}")
_FIRST_WORD = regex.compile(r"\p{L}+\.?")
_BEFORE_COLON = regex.compile(r"(?P<words>\p{Lu}[\p{L}'’&/ \-]{2,40}?)\s*:(?=\s|$|-)")
_REPRESENTATIVE_OF = regex.compile(  # "Representative of the Harbour Users' Association: Cllr Elm"
    rf"^(?:The\s)?[Rr]epresentative\s(?:of|from)\s[^:]{{3,80}}:\s(?={ANY_TITLE}\b)"
)
_LAST_PHRASE = regex.compile(
    r"""
    (?: ^ | [,;.] \s )
    (?P<words> \p{Lu} [\p{L} ]{0,40}?
               (?<= \b (?:of|the|for|[Ii]n|Also|Other) )  # the start of a wrapped label: "Bo Elm. Apologies for"
    ) $
    """,
    regex.VERBOSE,
)
_MEMBER_WORDS = regex.compile(
    rf"member|{ANY_CLLR}|nominee|representative|governor|\bward\b|group|party|mayor|clerk", regex.IGNORECASE
)
_NOT_ATTENDING = regex.compile(
    r"""(?ix) \b (?: contact | cop(?:y|ies) | circulat\w+ | distribut\w+ | (?:sent|issued)\s+to
                   | late(?:ness)? (?!\s+apolog) | move[dr] | propose[dr] | seconde[dr] ) \b"""
)
_VERB = regex.compile(
    r"""(?x) \b (?: apologi[sz]ed|asked|advised|agreed|be|confirmed|declared|explained|gave|had|has|is|are|may|noted
                 | chaired(?=\sth)|opened|proposed|reported|said|started|thanked|took|was|were|welcomed|will|would
                 | Proposed|Seconded|Moved|Resolved|RESOLVED|Agreed|AGREED ) \b
    | ^ \p{L}{4,} (?:odd|wyd) \s+ (?:yr?|gan|i|[bf]od) \b      # Welsh starts with the verb: "Croesawodd y Cyng. Ash"
    """
)
_COUNCILLORS = regex.compile(rf"{ANY_CLLR}\b", regex.IGNORECASE)

LabelMatch = tuple[AttendanceKind, int]
"""What a label announces, and the index at which it ends."""


@dataclass(frozen=True, slots=True)
class ListLine:
    """One line of an attendance block.

    Attributes:
        block: Its text, style and sources.
        label: The label that it starts with, if any.
        is_names: Whether it consists of names.
        is_entry: Whether the layout shows it to be one person, so that it is read apart from its neighbours.
        status: The status that a mark beside the name gives, if any.
    """

    block: Block
    label: LabelMatch | None = None
    is_names: bool = False
    is_entry: bool = False
    status: AttendanceKind | None = None

    @property
    def text(self) -> str:
        """Its words. A tab separates a name from the cell beside it."""
        return self.block.text


def classify_lines(lines: Iterable[ListLine]) -> list[ListLine]:
    """Split lines at labels and sentences, and find which start with a label and which are names."""
    parts = [part for line in _with_joined_labels(lines) for part in _split_with_statuses(line)]
    found: list[ListLine] = []
    for line, below in zip_longest(parts, parts[1:]):
        label = line.label or attendance_label(line.text) or _label_without_colon(line.text)
        if label is None and line.block.emphasised and below is not None and not below.block.emphasised:
            label = attendance_label(f"{line.text}:")  # "Clerk" above "Ann Ash"
            label = label and (label[0], len(line.text))
        if label is not None and _overrides_label(line.text, label):
            found.append(ListLine(line.block))
            continue
        is_entry = line.is_entry and label is None and not is_unknown_label(line.text)
        near = (neighbour.text for neighbour in (*found[-1:], below) if neighbour)
        is_entry |= label is None and bool(forename_last(line.text)) and any(map(forename_last, near))
        is_names = label is None and (is_entry or is_list(line.text))
        found.append(ListLine(line.block, label, is_names, is_entry, line.status))
    return found


def _overrides_label(text: str, label: LabelMatch) -> bool:
    """Whether a line that starts like a list gives its people another status than its label does."""
    if label[0] == "apologies":
        return is_qualified_apology(text[label[1] :])
    return _COUNCILLORS.match(text) is not None and _ATTENDED_AS_VISITOR.search(text, label[1]) is not None


def _with_joined_labels(lines: Iterable[ListLine]) -> list[ListLine]:
    """Join the parts of a label that wraps, and join the label of a post to its holder on the next line."""
    found: list[ListLine] = []
    for line in lines:
        above = found[-1].text if found else ""
        if above.endswith(":") and is_staff_label(above) and is_one_person(line.text) and not is_label(above):
            found[-1] = replace(line, block=replace(line.block, text=f"{above} {line.text}"), is_entry=False)
        elif _is_wrapped_label(above, line.text):
            found[-1] = replace(found[-1], block=replace(line.block, text=f"{above} {line.text}"), is_entry=False)
        elif len(found) > 1 and _completes_label(found[-2].text, line.text):  # a label in the margin, around its names
            found[-2] = replace(found[-2], block=replace(found[-2].block, text=f"{found[-2].text} {line.text}"))
        elif (start := _wrapped_label_start(above, line.text)) is not None:
            last = found.pop()
            found.append(replace(last, block=replace(last.block, text=above[: start.start()])))
            found.append(replace(line, block=replace(line.block, text=f"{start['words']} {line.text}")))
        else:
            found.append(line)
    return found


@cached(maxsize=512)  # each reading of a list tests the same lines
def _is_wrapped_label(above: str, below: str) -> bool:
    """Whether a line is the start of a label, or only qualifies the label on the next line: "Also" / "Present:"."""
    if not has_only_label_words(above) or names_a_status(above) or ":" in above or parse_role(above) is not None:
        return False
    if is_label(above):
        return _STATUS_FIRST.match(below) is not None
    return attendance_label(f"{above} {below}") is not None or has_only_label_words(below)


def _completes_label(start: str, end: str) -> bool:
    """Whether two texts are one label of which the first is unfinished: "Officers in", "Attendance"."""
    return is_label(end) and _LAST_PHRASE.match(start) is not None and is_label(f"{start} {end}")


def _wrapped_label_start(above: str, below: str) -> regex.Match[str] | None:
    """Match the start of a label whose end is on the next line: "Bo Elm, Members of the" / "Public: Cy Fir"."""
    start = _LAST_PHRASE.search(above) if ":" in below and _BEFORE_COLON.match(below) else None
    label = attendance_label(f"{start['words']} {below}") if start is not None else None
    return start if start is not None and label is not None and label[1] > len(start["words"]) + 1 else None


def is_staff_label(text: str) -> bool:
    """Whether a text starts with a paid post or a department as a label: "Legal Adviser:", "Democratic Services:"."""
    label = _BEFORE_COLON.match(text[:MAX_STAFF_LABEL_CHARS])  # or `regex` searches a whole list for the colon
    return label is not None and not heads_non_attendees(text) and post_kind(label["words"]) == "paid"


def is_qualified_apology(names: str) -> bool:
    """Whether the text after "Apologies" also mentions latecomers, substitutes or remote attendance."""
    text = without_brackets(names)
    if _QUALIFIED_APOLOGY.search(text):
        return True
    # "with Cllr Elm present as an alternate", unlike the post in "Ann Ash, tenant representative"
    return MENTIONS_SUBSTITUTE.search(text) is not None and bool(find_substitutions(text).pairs)


def reads_as_sentence(text: str) -> bool:
    """Whether a text has a word, outside brackets, that shows it to be a sentence."""
    return _VERB.search(without_brackets(text)) is not None


def names_councillors(text: str) -> bool:
    """Whether a text starts with "Councillors" and names enough of them to need no label."""
    if _COUNCILLORS.match(text) is None:
        return False
    return sum(person.office is not None for person in people_listed(text)) >= MIN_COUNCILLORS


def names_chair_and_members(text: str) -> bool:
    """Whether a text starts with the chair and names enough others to need no label."""
    people = people_listed(text)
    return len(people) >= MIN_COUNCILLORS and people[0].role == "chair"


def is_surname_alone(text: str) -> bool:
    """Whether a few words that are no sentence name somebody once an office is put before them."""
    if len(text) >= MAX_SURNAME_LINE or _VERB.search(text) or _RUNNING_TEXT.search(without_brackets(text)):
        return False
    return bool(parse_people(f"Councillors: {text}"))


def is_unknown_label(text: str) -> bool:
    """Whether a text starts with a label that names neither a kind of person ("Clerk:", "Labour:") nor a status."""
    label = _BEFORE_COLON.match(text) if ":" in text else None
    if label is None:
        return False
    words = label["words"]
    if heads_non_attendees(text):
        return True
    if _MEMBER_WORDS.search(words) or words.lower() in PARTIES or post_kind(words) == "paid":
        return False
    if parse_role(text[label.end() :]) is not None:  # "Ann Ash: Chair"
        return False
    return parse_role(words) is None and not is_job_title(words)


def heads_non_attendees(text: str) -> bool:
    """Whether a text starts with a label of people who are named for another reason: "Contact:", "Copies to:"."""
    label = _BEFORE_COLON.match(text)
    return label is not None and _NOT_ATTENDING.search(label["words"]) is not None


@cached(maxsize=512)  # competing readings share most of their lines
def is_list(text: str) -> bool:
    """Whether most of a text is the names of people."""
    if "\t" in separate_post(text) or INITIALLED.fullmatch(text):
        return True
    if reads_as_sentence(text):  # a remark on one person does not make a list a sentence
        people = people_listed(text) if text.count(",") > 1 and starts_with_name(text) else []
        return is_mostly_names(text, people) and not reads_as_sentence(WHO_CLAUSE.sub("", text[people[-1].end :]))
    people = people_listed(text)
    if sum(" " in person.name for person in people) >= MIN_FULL_NAMES or is_mostly_names(text, people):
        return True  # the rest may be their departments
    covered = sum(len(person.raw) + 2 for person in people)
    covered += sum(len(person.position) for person in people if person.position and person.position not in person.raw)
    covered += max(_lead_length(text), _office_length(text, people))
    headed = _COUNCILLORS.match(text) is not None and ": " in text[:OFFICE_LABEL_CHARS]
    return bool(people) and (headed or covered >= MIN_NAME_SHARE * len(text))


def _office_length(text: str, people: Sequence[PersonText]) -> int:
    """How many characters at the start of a list are its first person's office: "The Deputy Mayor, Ann Ash"."""
    before = text[: people[0].start] if people else ""
    return len(before) if OFFICE_ALONE.fullmatch(before.rstrip(", ")) else 0


def _lead_length(text: str) -> int:
    """How many characters at the start of a list may say what its people are: a label, or else one word."""
    group = _BEFORE_COLON.match(text)
    if group is not None and group["words"].endswith("s") and _MEMBER_WORDS.search(group["words"]):
        return group.end()  # "Employer representatives: Bo Elm"
    office = _FIRST_WORD.match(text)
    return office.end() if office else 0


def _split_with_statuses(line: ListLine) -> Iterator[ListLine]:
    """Split a line. The parts of "All members except Cllr Elm" have a status, though no label is printed for it."""
    for kind, text in split_at_exception(line.text):
        whole = line.block if text == line.text else replace(line.block, text=text)
        blocks = _split_line(whole)
        if kind is not None:
            yield ListLine(next(blocks, whole), label=(kind, 0))
        yield from (ListLine(block, is_entry=line.is_entry, status=line.status) for block in blocks)


def _split_line(line: Block) -> Iterator[Block]:
    for text, is_beside in _parts_of(line.text):
        if is_beside:
            yield replace(line, text=text, position=SECOND_IN_ROW)
        else:
            yield line if text == line.text else replace(line, text=text)


@cached(maxsize=512)
def _parts_of(line: str) -> Sequence[tuple[str, bool]]:
    """Split a line before each label and each sentence that follows a list, and drop contact details.

    Returns:
        Each part, and whether it is an aside after which the list continues.
    """
    parts: list[tuple[str, bool]] = []
    line = _REPRESENTATIVE_OF.sub("", line)  # it gives no status, so the name continues the open list
    for text in _labelled_parts(_TITLE_WITHOUT_SPACE.sub(" ", line)):
        public = list(_PUBLIC_COUNT.finditer(text)) if "public" in text.lower() else []
        asides = list(_SENTENCE_IN_BRACKETS.finditer(text)) if "(" in text else []
        rest = _PUBLIC_COUNT.sub("", text) if public else text
        rest = _SENTENCE_IN_BRACKETS.sub("", rest) if asides else rest
        rest = _CONTACT_DETAILS.sub("", rest) if "@" in rest else rest
        texts = [*_split_sentences(rest), *(aside["sentence"] for aside in asides)]
        parts += [(part, False) for part in texts if part]
        parts += [(f"Public: {mention['who']}", True) for mention in public if mention["who"]]
    return parts


def _labelled_parts(text: str) -> list[str]:
    parts = _AND_THE_FOLLOWING.split(join_scattered_label(text)) if ":" in text else []
    *first, last = [part for section in parts for part in split_at_labels(section)] or [text]
    return [segment for part in (*first, *_BEFORE_LAST_LABEL.split(last)) for segment in _split_at_statuses(part)]


def _split_at_statuses(text: str) -> Iterator[str]:
    """Split a labelled list before further labels without a colon: "Present: Cllr Ash; apologies from Cllr Elm"."""
    start = 0
    if attendance_label(text) or label_before_names(text):
        for status in _STATUS_IN_LIST.finditer(text):
            rest = text[status.end() : status.end() + MAX_LABEL_AND_NAME]
            label = label_before_names(rest)
            before = text[max(start, status.start() - MAX_LABEL_AND_NAME) : status.start()]
            if label is not None and starts_with_name(rest[label[1] :]) and people_listed(before):
                yield text[start : status.start()]
                start = status.end()
    yield text[start:]


def _split_sentences(text: str) -> Iterator[str]:
    while (end := sentence_end(text)) < len(text) - 1:
        rest = text[end:].strip()
        while end < len(text) and _is_stop_in_list(text, end):
            end = sentence_end(text, end)
            rest = text[end:].strip()
        if not rest:
            break
        starts_list = _COUNCILLORS.match(rest) and len(people_listed(rest)) >= MIN_COUNCILLORS
        if not (is_list(text[:end]) or _lists_those_present(text[:end]) or starts_list):
            break
        yield text[:end]
        text = rest
    if _SENTENCE_AFTER_LIST.search(text, end):
        yield from (text[:end], text[end:].strip())
    else:
        yield text


def _lists_those_present(sentence: str) -> bool:
    """Whether a sentence is like "Present were Ann Ash and Bo Elm."."""
    label = label_before_names(sentence)
    return label is not None and label[0] != "apologies" and is_list(sentence[label[1] :].strip())


def _is_stop_in_list(text: str, end: int) -> bool:
    """Whether a full stop is printed for a comma or a colon: names follow it, and no "and" has closed the list."""
    rest = text[end : sentence_end(text, end)].strip()
    if (
        reads_as_sentence(rest)
        or reads_as_sentence(text[:end])
        or attendance_label(rest)
        or CLOSED_LIST.search(text, 0, end)
    ):
        return False
    if "," not in rest and _LOWER_CASE_WORD.search(without_brackets(rest)):
        return False
    return any(person.end > end for person in people_listed(text)[:-1]) or starts_with_name(rest)


def _label_without_colon(text: str) -> LabelMatch | None:
    """Read a label that only the names after it show to be one: "Apologies Ann Ash, Cllr Elm"."""
    body = _BEFORE_COLON.match(text)
    if body is not None and names_organisation(body["words"]):  # "Police Scotland: PC Ash"
        return "also_present", body.end()
    label = label_before_names(text)
    return label if label is not None and is_list(text[label[1] :].strip()) else None
