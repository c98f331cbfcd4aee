"""The wording of the lists of appendices and background papers at the end of a report."""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.posts import split_name_and_post
from agendaparse.grammar.reports.appendices import APPENDICES, APPENDIX, read_appendix
from agendaparse.grammar.reports.contact_labels import is_contact_line
from agendaparse.grammar.reports.contacts import find_details

_MAX_NO_PAPERS_WORDS = 45  # of a sentence that only says that there are none
_MIN_DESCRIPTION_WORDS = 10
NONE_LISTED = regex.compile(
    rf"""
    (?:there\s+(?:are|were|is)\s+)? (?:no(?:ne|t\s+applicable|t\s+attached|thing)?|n/a|nil|dim)     # There are no
    (?: \s+(?:background|papers?|documents?|{APPENDIX}|{APPENDICES}|attached|used|applicable       # ... papers attached
             |for|this|report|item|specific|other|published|relevant|to|the|were|relied|upon|in|preparing|preparation
             |of|as|defined|by|than|those|referred|mentioned|identified|listed|required|that|require|listing)
      | [^.:]{{0,80}}act\s*1972
    )* \W*
    | none \s+ (?-i:\p{{Ll}}) [^:]{{0,80}}                                                    # None within the Act
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NO_PAPERS = regex.compile(
    r"""
    (?:.{0,80}\s)? (?:there\s+are\s+)? no \s+ (?:additional\s+)? (?:background\s+)?
    (?:papers|documents) \b .{0,160}  # "There are no background papers for this report."
    """,
    regex.IX,
)
_ATTACHED = regex.compile(
    rf"""
    (?P<name> (?:{APPENDIX}|{APPENDICES}|schedule|exhibit) \b .*? )  # "Appendix A - Fees"
    (?: \s* [-–:|]? \s* \b (?P<there>yes|no|none|n/a) )? \s*         # "Appendices attached: None"
    """,
    regex.IX,
)
_ANSWER = regex.compile(r"(?P<name>.+?)\s*[-–:|]?\s*\b(?P<there>YES|NO|Yes|No|N/A)\s*")
LEAD_IN = regex.compile(r".{0,400}[:]\s*")
_STATEMENT = regex.compile(
    r"""
      the\s+following\b.*
    | .*\b(?:section\s+100|local\s+government\s+act|access\s+to\s+information)\b.*
    | .*\b(?:have\s+been\s+(?:used|relied)|were\s+(?:used|relied|consulted)).*       # These papers were relied upon
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_LAW = regex.compile(r"\(?section\s+100\w?\s+(?:of\s+)?(?:the\s+)?local\s+government\s+act\s+1972\)?", regex.IGNORECASE)
AFTER_LIST = regex.compile(
    r"""
      (?:signed|signature)\s*[(._…]                                                   # Signed ........
    | (?:signed|signature|authorised|date\s+of\s+publication|date\s+published|published)\s*(?:by\s*)?:
    | (?:final\s+)?report\s+clearance\b
    | call[\s-]*in\s+(?:ends|expires|period|deadline)\b | the\s+decision\s+will\s+come\s+into\s+force
    | \W*(?:report\s+)?ends?\W*$                                                      # - ENDS -
    | (?:file\s+|our\s+)?ref(?:erence)?\s*: | previous\s+minute\s+reference
    | i\s+(?:approve|agree|confirm)\b | the\s+recommendations?(?:\(s\))?\s+set\s+out\s+above
    | reasons?\s+for\s+(?:inclusion|exemption|being)\s+in\s+part\b                    # ... in Part II
    | (?:please\s+contact|if\s+you\s+(?:need|require|would\s+like|have))\b            # If you need large print
    | any(?:one|\s+person)\s+wishing\b                                              # Anyone wishing to see them
    | this\s+(?:report|document)\s+(?:is|can\s+be)\b                                  # This report is available
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ENTRY = regex.compile(rf"(?i:{APPENDIX})\s\w{{1,3}}\b[\s–—:.-]++[\p{{Lu}}\d][^.]{{2,150}}\.?")
_CODE = regex.compile(
    r"""
    (?: App\.?\ ? (?: \d{1,2} | \p{Lu} \d{0,2} ) \p{Ll}?      # "App A1"
      | \p{Lu}{1,3} -? \d{1,2} \p{L}?                         # "H1a"
      | \d{1,2} \p{L}                                         # "2b"
      | \p{Lu} (?= $ | \ ?[(:–-] )                            # "C", but not "A Plan for the Pier"
    ) (?: \ ? \( \w{1,4} \) )?                                # "C(ii)"
    (?= \W*$ | [\ :.–-]+ [\p{Lu}\d] )
    """,
    regex.VERBOSE,
)
_ENTRY_LABEL = regex.compile(r"\(?(?:\d{1,2}|\p{L})[.)]?\s")
_ATTACHMENT = regex.compile(rf"\b(?:{APPENDIX}|{APPENDICES}|attached|appended|enclosed)\b")
_ELSEWHERE = regex.compile(
    r"""\b(?:
        exempt | confidential | restricted | not\ for\ publication | part\ (?:2|ii)   # Appendix B - Tenders (exempt)
      | part\ b | pink | (?<=\()(?:private|closed)                                    # (Part B), (private)
      | not\ (?:attached|included|printed) | supplement(?:ary\ (?:pack|agenda))?      # (see supplement)
      | electronic(?:ally|\ only)                                                     # (electronic only)
      | separate(?:ly)? | to\ follow | tabled | on\ request | members\W{0,2}\ room    # (circulated separately)
      | online | website | https? | www | link                                       # (available online)
    )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
# The position before "Appendix 2 - Map" or "Appendix B: Costs", but not before the mention "Appendix 2 shows".
_STARTS = regex.compile(rf"(?=\b(?=\p{{Lu}}\p{{Ll}})(?i:{APPENDIX})\s+(?:\d{{1,2}}|[A-Z])\b\s*[-–:.])")


def split_appendix_entries(texts: Sequence[str]) -> list[str]:
    """Split texts where the name of another appendix starts, and join the rest of a title that has wrapped."""
    parts = [part.strip(" ;,") for text in texts for part in _STARTS.split(text) if any(map(str.isalpha, part))]
    entries: list[str] = []
    for part, below in pairwise([*parts, ""]):
        is_inside_list = starts_entry(below) or not part[:1].isupper()
        if entries and is_inside_list and starts_entry(entries[-1]) and not _may_be_entry(part):
            entries[-1] = f"{entries[-1]} {part}"
        else:
            entries.append(part)
    return entries


def _may_be_entry(text: str) -> bool:
    """Whether a text has a name, a code, a number or a letter, as the other entries of its list do."""
    return starts_entry(text) or starts_with_appendix_word(text) or _ENTRY_LABEL.match(text) is not None


def refers_to_attachment(texts: Sequence[str]) -> bool:
    """Whether consecutive blocks say that something is attached. "Appendices" before "None" does not."""
    for text, below in pairwise([*texts, ""]):
        if match := _ATTACHMENT.search(lower := text.lower()):
            value = lower[match.end() :].strip(" :-–") or below
            if not (NONE_LISTED.fullmatch(text) or NONE_LISTED.fullmatch(value)):
                return True
    return False


def is_published_elsewhere(text: str) -> bool:
    """Whether a text about an appendix says that it is exempt, or is not printed in the pack."""
    return _ELSEWHERE.search(text) is not None


def attached_name(text: str) -> str | None:
    """The name of an appendix; None where the entry says that there is none."""
    match = _ATTACHED.fullmatch(text) or _ANSWER.fullmatch(text)
    if match is None or match["there"] is None:
        return text.strip()
    if match["there"].casefold() != "yes":
        return None
    return match["name"].strip(" -–:|") or None


def is_appendix_entry(text: str) -> bool:
    """Whether a line is the name and title of an appendix, and not a sentence about one."""
    return _ENTRY.fullmatch(text) is not None


def starts_with_appendix_word(text: str) -> bool:
    """Whether an entry starts with a word such as "Appendix" or "Schedule"."""
    return _ATTACHED.fullmatch(text) is not None


def starts_entry(text: str) -> bool:
    """Whether a text is or starts with the name of an appendix, or with a code that stands for one: "H1a"."""
    return read_appendix(text) is not None or is_coded(text)


def is_coded(text: str) -> bool:
    """Whether a text is a code such as "B2", "C(ii)" or "App A", or starts with one before a title."""
    return _CODE.match(text) is not None


def lists_nothing(text: str) -> bool:
    """Whether an entry says that there are no papers."""
    return NONE_LISTED.fullmatch(text) is not None or (
        _NO_PAPERS.fullmatch(text) is not None and len(text.split()) < _MAX_NO_PAPERS_WORDS
    )


def names_contact(text: str) -> bool:
    """Whether an entry gives someone's telephone number or e-mail address instead of a paper."""
    if not (find_details(text)):
        return False
    starts_with_name = split_name_and_post(text.replace(":", ",", 1))[0] is not None  # "Ann Ash: Extension 6123"
    return is_contact_line(text) or starts_with_name or "contact" in text.casefold()


def names_the_law(text: str) -> bool:
    """Whether a line is the section of the Act that requires the list."""
    return _LAW.fullmatch(text) is not None


def describes_list(text: str) -> bool:
    """Whether a sentence says what the list is: "The following papers were relied upon …"."""
    return len(text.split()) >= _MIN_DESCRIPTION_WORDS and _STATEMENT.fullmatch(text) is not None
