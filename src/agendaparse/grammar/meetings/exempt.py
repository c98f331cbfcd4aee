"""Exemptions and their grounds, and the headings that divide an agenda into parts."""

from dataclasses import dataclass

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.phrases import Phrases, words_of
from agendaparse.grammar.privacy.appendices import marks_only_appendices
from agendaparse.grammar.privacy.grounds import GROUND, UNDER, cited_ground
from agendaparse.grammar.privacy.marks import has_mark
from agendaparse.grammar.privacy.words import (
    IN_PRIVATE,
    MARK,
    NOT_FOR_PUBLICATION,
    NOT_PUBLIC,
    NOUNS_AFTER_IN,
    PRIVATE,
    PRIVATE_WORDS,
    has_privacy_word,
)
from agendaparse.grammar.reports.appendices import APPENDICES, APPENDIX
from agendaparse.grammar.sentences import sentences

_BUSINESS = "item business agenda session matter report eitemau materion sesiwn"
_TAKEN = (  # "Items which the Committee may wish to consider in private"
    "item business matter which that the committee council may wish are is likely to be consider considered discussed"
    " taken dealt with in present"
)
GROUP_HEADINGS: tuple[tuple[bool, str, str, str], ...] = (
    (False, f"unrestricted unclassified open available public agored cyhoeddus|{_BUSINESS}", f"press {_TAKEN}", "and"),
    (False, f"non|exempt restricted|{_BUSINESS}", "", ""),
    (True, f"{' '.join(PRIVATE_WORDS)} confidence heithrio|{_BUSINESS} information section gwybodaeth",
     f"or and for decision noting wedi i u {_TAKEN}", ""),
    (True, f"non|public|{_BUSINESS}", "", ""),
    (True, "exclude exclusion excluded absence|press public", f"agenda motion of and from during for {_TAKEN}", ""),
    (True, f"in|{' '.join(NOUNS_AFTER_IN)}", _TAKEN, ""),
    (True, "in|committee", "item business to be taken", ""),  # not "Matters dealt with in Committee"
    (False, "key|decision", "non", ""),
    (False, "for|other matter item report|decision information discussion noting consideration monitoring", "", ""),
    (False, "for|other matter item report|recommendation", "to", "to"),
)  # fmt: skip
"""Rows for `Phrases`, whose meaning is whether the items under the heading are exempt."""

_CLOSED_WORD = rf"""
    (?<!un|non[-\ ]?)
    (?: {PRIVATE}\b | {IN_PRIVATE} | {NOT_FOR_PUBLICATION} | exclu(?:ded|sion) | not\s+open
      | (?:without|absence\s+of) \s+ (?:the\s+)? (?:press|public) )
"""
_PART_OF = regex.compile(
    rf"""
    (?P<kind>part|rhan|section) \s+ (?P<number>[1-4]|i{{1,3}}|iv|[a-d]|one|two|three|four)  # Part II
    (?:\s+(?:items?|business))?
    (?P<rest> \s*[:(–—-].{{0,120}}                                                       # ... - Open to the public
            | \s(?:.{{0,90}}\b)? {_CLOSED_WORD} .{{0,80}} )?                             # ... Items that are exempt
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ITEMS = regex.compile(r"(?<=items?)\s+\d+(?:\s*(?:[-–,&]|to|and)\s*\d+)*", regex.IGNORECASE)
_CLOSED = regex.compile(_CLOSED_WORD, regex.IX)
_OPEN = regex.compile(
    r"""
    \b (?: open | public | information | decision | discussion | noting   # "Items for decision"
         | unrestricted | non-?exempt | monitoring | delegated | routine  # "Non-exempt business"
         | performance | scrutiny | key | strategic )
    """,
    regex.IX,
)
_UNDER_GROUND = regex.compile(  # "Items restricted in accordance with Part 1 of Schedule 6"
    rf"\s {UNDER} \s (?:section\s\d+,?\s)? {GROUND} $", regex.IX
)
_MARK = regex.compile(
    rf"""
      \b(?: {NOT_FOR_PUBLICATION} | (?:wholly|partly|part|fully)[\s\-]exempt
          | exempt\s+(?:report|{APPENDIX}|{APPENDICES}|information|item)                    # Exempt appendix
          | part\s+(?:2|ii)\s+(?:report|item|exempt) )\b                                    # Part II report
    | ^\s*\(?(?:{MARK}|part\s+(?:2|ii|b))\)?\s*[.:]?\s*$                                    # the mark alone
    | \((?:exempt|confidential|restricted|part\s+(?:2|ii))\)                                # Staffing (Exempt)
    | [-–—:]\s*(?:exempt|confidential)\s*$                                                  # Staffing - Exempt
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_DENIED = regex.compile(
    rf"""
      \b(?:no|not|none|non-?|un-?)\s*(?:an?\s+)?(?:exempt|confidential)\b                   # not an exempt report
    | \bno\s+exempt | n't\s+exempt | \bany\s+exempt
    | \bexempt\s+(?:information|items?|appendi\p{{L}}+)\s*{LABEL_MARK}?\s*(?:none|no|n/a)\b         # Exempt items: none
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_BRACKET = regex.compile(r"[(\[][^()\[\]]*(?:\([^()]*\)[^()\[\]]*)*[)\]]")
_MARKED = regex.compile(
    rf"""
    [(\[] \s*
    (?: (?P<certain> (?:(?:wholly|partly|part|fully|contains?|likely\s+to\s+be)\s+)+ {NOT_PUBLIC}  # (Partly exempt)
                   | part\s+(?:2|ii|b) )
      | {NOT_PUBLIC} | {NOT_FOR_PUBLICATION} ) \b [^()\[\]]{{0,90}} [)\]]                     # (Exempt, paragraph 3)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_EXEMPTION_WORD = regex.compile(
    r"""
    \b (?: exempt | not\s+for\s+publication | confidential  # "Not for publication"
         | by\s+virtue | reason | ground                    # "by virtue of paragraph 3"
         | disclosure | restricted | schedule               # "under Schedule 12A"
       ) \b
    """,
    regex.IX,
)
_GROUPS = Phrases(GROUP_HEADINGS)
_NOTE = regex.compile(r"\s*(?:\(|[-–—]\s(?i:in accordance with)\b).*$", regex.DOTALL)
_MAX_GROUP_CHARS = 140
_WHOLE_TEXT_SHARE = 0.98  # from which a sentence is all of its paragraph


@dataclass(frozen=True, slots=True)
class Ground:
    """The ground of an exemption.

    Attributes:
        text: The ground as printed, enclosing brackets left out; empty where only a mark is printed.
        printed: The part of the text that it takes up, with its brackets.
    """

    text: str
    printed: str


def find_exemption(text: str) -> Ground | None:
    """Find the ground or the mark of an exemption; a statement that nothing is exempt is none."""
    if printed := cited_ground(text):
        return Ground(" ".join(printed.split()), printed)
    if not has_privacy_word(text) and "part" not in text.lower():
        return None
    match = _MARK.search(text)
    return None if match is None or _DENIED.search(text) else Ground("", match.group().strip())


def group_heading(text: str) -> tuple[str, bool] | None:
    """Read a heading that divides the items of an agenda.

    Args:
        text: One line or heading.

    Returns:
        The heading as printed, without a ground or a note in brackets after it, and whether its items are exempt; None
        where the text is no such heading.
    """
    heading = " ".join(text.split()).strip(" .:*")
    if not 3 < len(heading) < _MAX_GROUP_CHARS:
        return None
    without_note = _NOTE.sub("", _UNDER_GROUND.sub("", heading)).strip(" .:-–") or heading
    exempt = _GROUPS.read(words_of(_ITEMS.sub("", without_note)))
    if exempt is False and _CLOSED.search(heading[len(without_note) :]):  # "Key decisions (exempt)"
        exempt = True
    if exempt is None and (part := _PART_OF.fullmatch(heading) or _PART_OF.fullmatch(without_note)) is not None:
        rest = (part["rest"] or "").strip(" :()–—-")
        second = not rest and part["number"].lower() in ("2", "ii", "b", "two")
        exempt = second or _CLOSED.search(rest) is not None
        if rest and not exempt and part["kind"].lower() == "section" and not _OPEN.search(rest):
            return None
    return None if exempt is None else (without_note, exempt)


def find_ground(text: str) -> Ground | None:
    """Find the ground of an exemption in a title or a paragraph under it.

    Returns:
        The bracket or the sentence that contains the ground; None where there is none.
    """
    found = find_exemption(text)
    marked = _MARKED.search(text)
    if marked is not None and (marked["certain"] or has_mark(marked.group())) and (found is None or not found.text):
        words = marked.group()[1:-1].strip()
        says_more = any(c.isdecimal() for c in words) or marks_only_appendices(words)
        return Ground(words if says_more else "", marked.group())
    if found is None:
        return None
    start = text.index(found.printed)
    for bracket in _BRACKET.finditer(text):
        if bracket.start() <= start < bracket.end() and len(bracket.group()) > len(found.printed):
            return Ground(bracket.group()[1:-1].strip(), bracket.group())
    offset, words = max(sentence for sentence in sentences(text) if sentence[0] <= start)
    words = words.strip()
    is_own_sentence = offset or len(words) < _WHOLE_TEXT_SHARE * len(text) or _EXEMPTION_WORD.match(words)
    is_notice = words.endswith(".") and marks_only_appendices(words)  # a title has no full stop
    if is_notice or (found.text and is_own_sentence and _EXEMPTION_WORD.search(words)):
        return Ground(words if offset else words.strip(" ."), words)
    return found


def without_ground(text: str, ground: Ground) -> str:
    """Remove from a text the ground that `find_ground` found in it."""
    return " ".join(text.replace(ground.printed, " ").split()).strip(" -–—:")
