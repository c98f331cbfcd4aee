"""Read the markings that say whether a paper is exempt from publication: True for exempt, False for public."""

from collections.abc import Iterator, Sequence
from itertools import pairwise, starmap

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.phrases import Phrases, words_of
from agendaparse.grammar.privacy.appendices import marks_only_appendices
from agendaparse.grammar.privacy.first_words import starts_sentence
from agendaparse.grammar.privacy.grounds import BY_VIRTUE_OF, GROUND
from agendaparse.grammar.privacy.marks import (
    MAX_MARK_CHARS,
    has_mark,
    is_answered_no,
    is_confidential_stamp,
    marks_name,
)
from agendaparse.grammar.privacy.words import (
    CONFIDENTIAL,
    MARK,
    NOT_FOR_PUBLICATION,
    PAPER_NOUN,
    PRIVATE,
    PRIVATE_SESSION,
)
from agendaparse.grammar.reports.answers import is_option, parse_yes_no, ticked_option
from agendaparse.grammar.reports.appendices import APPENDICES, APPENDIX, SECOND_PART
from agendaparse.grammar.reports.labels import field_of_label, is_release_status
from agendaparse.grammar.reports.nil_values import NOTHING, is_nil_value

TITLE_BLOCKS = 25  # at the start of a paper, any of which may be its marking
TOP_BLOCKS = 3  # of any page, which can be a protective marking
MAX_TITLE_WORDS = 12

_MARK = rf"(?: {MARK} | {PRIVATE_SESSION} (?=\ minutes) | {SECOND_PART} \W+ {PRIVATE} )"
_MARKING = regex.compile(
    rf"""
    \W* (?:
        (?: (?:this\ {PAPER_NOUN}\ is | part\ \w+ | {_MARK}) \W+ )?
        {NOT_FOR_PUBLICATION} \b .*                                             # Not for publication by virtue of ...
      | (?: {BY_VIRTUE_OF} | exempt\ information\ (?:as\ \w+\ in|under) ) \s    # By virtue of paragraph(s) 3 ...
        {GROUND} [^.,]{{0,30}} \W*
      | (?: (?:classification|status|access(?:\ level)?|open\W+(?:or\ )?exempt | this\ \w+\ is) \W+ )?
        {_MARK}                                                                 # Classification: Exempt
        (?: \W+ (?:(?!{APPENDICES}){PAPER_NOUN}|information(?!\.)|draft) (?:\ \w{{1,2}})? )?            # Exempt paper
        (?: \W* | (?!-\w) \s*[:(–—-] .*
          | \ (?:by\ virtue|under|minutes\ of|from\ publication|(?<=report\ )(?:to|of)) \b .* )  # Exempt under ...
    )
    """,
    regex.IX,
)
_PART_2_PAPER = regex.compile(  # "Part 2 Appendix A - Bids"
    rf"(?P<name> {SECOND_PART} \ (?:{APPENDIX}|report) ) (?:\ \w{{1,2}})? (?: \s*[:–—-] .* )?", regex.IX
)
_PART_2_OF_APPENDIX = regex.compile(rf"{APPENDIX} (?:\ \w{{1,3}})? [\s:(–—-]+ {SECOND_PART} \W*", regex.IX)
_PART_2_STAMP = regex.compile(  # "Cabinet | Part 2 Report | Page 3", but not "Local Plan Part 2 Report"
    rf"(?: ^\W* | [|(–—-]\s* ) {SECOND_PART} \s report \s* (?: $ | [|):–—-] | page\b | \d )", regex.IX
)
_PART_2 = regex.compile(SECOND_PART, regex.IGNORECASE)
_AFTER_TITLE = regex.compile(rf"(?:\(|\s[–—-]\s) (?:{MARK}|(?:in\s)?{PRIVATE_SESSION}) \)?$", regex.IX)
_APPENDIX = rf"(?:the\ )?(?:{APPENDIX}|{APPENDICES})\b[^.]{{0,20}}"
_IS_EXEMPT = rf"""\ (?:is|are|contains?)\ (?:\w+ly\ )?
    (?: {CONFIDENTIAL} | (?<!contains?\ ) {MARK} (?!\ to\b) ) \b (?!\ from\ (?!publi|disclos))"""
_AND_APPENDICES = rf"(?:\ and\ (?:its\ )?{_APPENDIX})?"
_EXEMPT_APPENDIX = regex.compile(_APPENDIX + _IS_EXEMPT, regex.IX)
_STATEMENT = regex.compile(  # "This report is exempt", "Appendix 2 to this report is confidential"
    rf"(?:(?:parts?|{_APPENDIX})\ (?:to|of)\ )?(?:this|these)\ {PAPER_NOUN}{_AND_APPENDICES}{_IS_EXEMPT}",
    regex.IX,
)
_CLOSED = rf"""(?!exempt\w*\ from\ call) (?: {NOT_FOR_PUBLICATION} | {PRIVATE} | exemption | confidentiality | sensitive
    | in\ confidence | part\ (?:2|ii|two)(?=\W*$|\ ?/) )"""
_OPEN = r"""open | public(?:ly)? | unrestricted | (?:for|general)\ (?:publication|release) | cyhoeddus | agored
    | part\ (?:1|i|one)(?=\W*$|\ ?/)"""
_ACCESS = regex.compile(
    rf"""
    \b(?: (?P<closed> {_CLOSED} | no[nt][\ -](?:open(?:\ to\ the\ public)?|public) )
        | no[nt]?[\ -]? (?:(?:contain|include|considered|any?)\ ){{0,2}} (?:{_CLOSED})    # does not contain exempt
          (?:\ or\ (?:{_CLOSED}))?                                                      # ... or confidential
        | {_OPEN} )\b
    """,
    regex.IX,
)
_UNANSWERED = regex.compile(rf"(?:yes|{_OPEN}) \ ?(?:/|or|\ )\ ? (?:no|{_CLOSED}) \W*", regex.IX)
_PART = regex.compile(r"part \w+\W*", regex.IGNORECASE)  # outside a title block, it heads a part of the paper
_YES_OR_NO = regex.compile(r"yes\b|no\s?[,.;:(–—-](?!\s?\d)", regex.IGNORECASE)
_DENIAL = regex.compile(rf"\bno[nt]?\b.{{0,20}}(?:{_CLOSED})", regex.IX)
_GROUND = regex.compile(r"\bpara(?:graph)?s?\b|\bschedule\b|^(?:in )?part(?:ly|ial(?:ly)?)?$", regex.IGNORECASE)
_EXCEPTION = regex.compile(r"\b(?:except|apart from|other than|save for)\b", regex.IGNORECASE)
_ADVICE = regex.compile(r"[\[(](?:do not|if|please|delete)\b[^\])]{0,200}", regex.IGNORECASE)
_EMPTY_PROMPT = regex.compile(
    rf"""
      \b(?:exempt\ (?:under\ )?)? (?:grounds?|reasons?|paragraphs?|category|if)\b
      [^:?.]{{0,160}} [:?] \s* (?:{NOTHING}\b|\W*$)                                                   # Grounds: N/A
    | [\[(] (?:{_OPEN}) \ ?/\ ? (?:{_CLOSED}) [\])]                                                   # [Public/Exempt]
    | (?<=\s) (?:{_CLOSED}) [\w ]{{0,20}} [:?] \s* (?:{NOTHING}|no)\b (?!\ (?-i:\p{{Ll}}))          # Exempt: No
    """,
    regex.IX,
)
_FIRST_ANSWER = regex.compile(r"(?i:yes|no)(?= \p{Lu})")  # with the next cell after it: "No Public"
_END_OF_QUESTION = regex.compile(r"[:?]")
_FIELD = regex.compile(
    r"""
    (?P<label> [^:?]{3,100}? ) \s?
    (?: [:?]+ | \s [–—-] \s          # "Key decision: Yes", "Status - Open"
      | \s (?= (?i:yes|no) \b ) | $  # "Exempt No", "Key decision"
    ) \s* (?P<value>.*)
    """,
    regex.VERBOSE,
)
_LABEL_WORDS = "access exempt exemption confidential confidentiality restricted private public publication open"
_OTHER_LABEL_WORDS = """a an and any appendices appendix are be business closed considered contain decision does for
    from fully ground in include information is it item not of or paper paragraph part partly reason report session
    statement status the there this to will"""
_LABELS = Phrases([(True, _LABEL_WORDS, _OTHER_LABEL_WORDS, "(")], _LABEL_WORDS)
_NOT_A_TITLE = regex.compile(
    rf"""
      ^\W*\d | [.?]$ | :\s* (?!{CONFIDENTIAL}) \w+ $                    # a numbered item, a sentence, "Road: Private"
    | ^{PRIVATE_SESSION}$ | \b(?:items?|business|matters?|exclusion)\b  # the heading of what an open paper only lists
    | \b(?:open|(?<!non-|(?:closed\ to|not\ for)\ .{{0,26}})public(?![\ -]excluded)|from\ call.in)\b
    """,
    regex.IX,
)
_DEGREE = regex.compile(
    r"(?:part(?:ly|ially)?|fully|wholly) [\s-] exempt (?: [\s\d,.&()–-] | para(?:graph)?s? )*", regex.IX
)
_ACCESS_TO_PLACE = regex.compile(r"(?:public )?access\W*", regex.IGNORECASE)


def read_access(text: str) -> bool | None:
    """Read a classification such as "Open" or "Public, with an exempt appendix". Exempt in part is exempt."""
    text = ticked_option(text) if is_option(text, boxed=True) else _without_prompts(text)
    sides = () if _UNANSWERED.fullmatch(text) else _sides(text)
    return max(sides, default=None)


def _without_prompts(text: str) -> str:
    """A value without the words of the form itself: its advice, and further questions that have no answer."""
    return _EMPTY_PROMPT.sub("", _ADVICE.sub("", text[:MAX_MARK_CHARS])).strip()


def _sides(text: str) -> set[bool]:
    return {match["closed"] is not None for match in _ACCESS.finditer(text)}


def is_access_label(label: str) -> bool:
    """Whether a label asks who may read the paper: "Public or private", "Is this report restricted?"."""
    question = _question_in(label)
    offers_both = " or " in question and len(_sides(question)) > 1  # "Part 1 (open) or Part 2 (exempt)"
    return offers_both or bool(_LABELS.read(words_of(question))) or field_of_label(label) == "classification"


def _question_in(label: str) -> str:
    """A label without the instruction that follows its question mark or colon."""
    return _END_OF_QUESTION.split(label, maxsplit=1)[0].rstrip()


def is_access_to_place(label: str, value: str) -> bool:
    """Whether a field is about a site, and not about who may read the paper: "Access: By a private lane"."""
    if not _ACCESS_TO_PLACE.fullmatch(label):
        return False
    return not (is_release_status(value) or has_mark(value) or is_option(value))


def read_marked_field(label: str, value: str) -> bool | None:
    """Read a field of a form. A yes or no takes its meaning from the label: "Exempt: No", "For publication: No"."""
    if not is_access_label(label) or _UNANSWERED.fullmatch(value):
        return None
    if is_access_to_place(label, value):
        return None
    asked = _sides(_question_in(label))
    stated = read_access(value)
    value = _without_prompts(value) or value
    if len(asked) != 1 or stated:
        return stated
    if (first := _FIRST_ANSWER.match(value)) and not is_option(value, boxed=True):
        value = f"{first[0]}: {value[first.end() :]}"
    if _DENIAL.search(value) and parse_yes_no(value) is not True:
        return stated
    if (answer := parse_yes_no(value) if _is_answer(value) else None) is not None:
        return answer in asked or _EXCEPTION.search(value) is not None
    if True in asked and (is_nil_value(value) or _GROUND.search(value)):
        return not is_nil_value(value)
    return stated if is_release_status(value) and not _PART.fullmatch(value) else None  # not "Open Spaces"


def read_markings(lines: Sequence[str]) -> Iterator[bool | None]:
    """Read each of some consecutive lines or cells. The value of a label may be the next one."""
    return starmap(_read_line, pairwise(line[:MAX_MARK_CHARS] for line in (*lines, "")))


def _read_line(text: str, following: str) -> bool | None:
    if starts_sentence(text):
        return None
    is_label = text.endswith((":", "?"))
    if field := _FIELD.match(text):
        value = field["value"] or (following if is_label or _is_answer(following) else "")
        exempt = read_marked_field(field["label"], value) if value else None
        if exempt is not None or _UNANSWERED.fullmatch(value):
            return exempt
    if is_marking(text):
        return None if is_label and is_access_label(text) else True
    return read_access(text) if is_release_status(text) and not _PART.fullmatch(text) else None


def _is_answer(text: str) -> bool:
    """Whether a text answers the word before it, so that "Exempt" there is a label and no marking."""
    denies = _DENIAL.search(text) is not None and read_access(text) is False
    return (
        is_option(text) or (is_nil_value(text) and text[:1].isalpha()) or denies or _YES_OR_NO.match(text) is not None
    )


def is_marking(text: str) -> bool:
    """Whether a text is worded like a marking, though it may be a label: "Private:"."""
    return (bool(_MARKING.fullmatch(text)) and not starts_sentence(text)) or states_exemption(text)


def classifies_entry(text: str) -> bool:
    """Whether a text is what a forward plan prints beside a coming decision: "Part exempt 3"."""
    return _DEGREE.fullmatch(text) is not None


def marks_title(title: str) -> bool:
    """Whether a title has a marking beside its subject: "Sale of the Pier (Exempt)", but not "Exempt Housing"."""
    return is_marking(title[:MAX_MARK_CHARS]) or _AFTER_TITLE.search(title) is not None


def states_exemption(text: str) -> bool:
    """Whether a paragraph starts by saying that its paper is exempt, in whole or in part."""
    return _STATEMENT.match(text) is not None


def withholds_appendix(text: str) -> bool:
    """Whether a line of a title block says that an appendix is exempt: "Appendix 2 is not for publication"."""
    return _EXEMPT_APPENDIX.match(text) is not None


def marks_margin(text: str) -> bool:
    """Whether a running head, a footer or a watermark has a mark, perhaps beside other words."""
    if (stated := next(read_markings([text]))) is not None:
        return stated
    is_marked = has_mark(text) or is_confidential_stamp(text) or _PART_2_STAMP.search(text) is not None
    return is_marked and not marks_only_appendices(text)


def may_be_marked(lines: Sequence[str], printed: Sequence[str] = ()) -> bool:
    """Whether lines have a marking, alone or in a title. `printed` is the text of their paper."""
    readings = zip(lines, read_markings(lines), strict=True)
    return any(_is_doubtful(line[:MAX_MARK_CHARS], printed) if exempt is None else exempt for line, exempt in readings)


def _is_doubtful(line: str, printed: Sequence[str]) -> bool:
    is_title = len(line.split()) <= MAX_TITLE_WORDS and _NOT_A_TITLE.search(line) is None
    is_marked = (
        is_marking(line) or is_marking(" - ".join(line.rsplit("-", 1))) or (is_title and marks_name(line, printed))
    )
    return is_marked and not is_answered_no(line) and not starts_sentence(line)


def names_part_2(group: str) -> bool:
    """Whether the heading of a group of agenda items starts with "Part 2" or "Part II"."""
    return _PART_2.match(group) is not None


def part_before_paper(line: str) -> str | None:
    """The part and the paper in a title such as "Part II Appendix B", in lower case; None for any other line."""
    match = _PART_2_PAPER.fullmatch(line)
    return match["name"].lower() if match else None


def is_part_2_of_appendix(line: str) -> bool:
    """Whether a title is only the name of an appendix and "Part 2": "Appendix 3 - Part 2"."""
    return _PART_2_OF_APPENDIX.fullmatch(line) is not None
