"""How a block of minutes is emphasised, and where its title ends when text runs on in the same paragraph."""

from agendaparse.document import Block
from agendaparse.extractors.common.outlines.listed import listed_title_end
from agendaparse.extractors.common.outlines.styles import MIN_CAPITALS_CHARS, MIN_LEAD_CHARS
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.cues import find_cues
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.listed import EXAMPLE_TITLES, HEADINGS, spaced_as_listed
from agendaparse.grammar.meetings.minutes_words import (
    ITEM_REFERENCE,
    PAGE_REFERENCE,
    has_standing_words,
    item_reference,
)
from agendaparse.grammar.names.parse import find_people, starts_with_person
from agendaparse.grammar.names.titles import ANY_TITLE, CLLR
from agendaparse.grammar.names.words import OFFICE_KINDS
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.reports.nil_values import names_nobody
from agendaparse.grammar.sentences import ends_clause, has_finite_verb
from agendaparse.grammar.text import in_capitals
from agendaparse.grammar.vocabulary import cached
from agendaparse.layout.margins import next_word_fitted

SHORT_TITLE_CHARS = 60  # characters of a title that has no emphasis
MAX_MINOR_WORD_CHARS = 3  # of a word such as "and", which is in lower case even in a title
MAX_PLAIN_TITLE_CHARS = 120  # characters of a title that has no emphasis and no punctuation after it
MAX_LABEL_WORDS = 4  # of a title such as "Date of next meeting", which has its value on the same line
MAX_PURPOSE_CHARS = 300  # of a plain title such as "To consider ..."

SENTENCE_WORD: regex.Pattern[str] = regex.compile(
    r"\b(?:was|were|had|has|have|would|is|are|be|been|said|asked|reported|noted|agreed|resolved|received|advised|"
    r"welcomed|thanked|informed|stated|conveyed|explained|confirmed)\b"
)
"""Verbs that no title has."""
_ABBREVIATION_STOP = rf"""  # in "S.106", "P.C. Meetings" and "St. Ann’s", but not in "A.O.B. The Clerk ..."
    \. (?: (?<=\b\p{{Lu}}\.) (?=\w) | (?<=\b(?:\p{{Lu}}|St|Rd|No)\.) (?=[^.:;–—]{{0,40}}(?:[:–—]|\s-\s))
            (?!.{{0,45}}[-–—]\s(?:\p{{Ll}}+\s)?noted)  # a letter in a list: "A.B.C. Survey - noted"
            (?!\s(?:The|There|It|No|None|{CLLR}|Mrs?)\b) )"""
_PUNCTUATED_TITLE = regex.compile(
    rf"""
      (?= [^.:;…–—-]{{0,111}}+ \s*+ [.:…–—-] . )                    # a quick test for the next lines
      (?P<title> \p{{Lu}} (?: [^.:;…] | {_ABBREVIATION_STOP} ){{2,110}}? )
      (?! (?<=\.\p{{Lu}}) \.\s (?![-–—]) )                          # not "P.C.S.O. Ann Ash spoke."
      (?: \s* (?!{_ABBREVIATION_STOP}) [:.…]+[-–—]?\s+ | \s+[-–—]\s+  # Finance: The bills were paid.
        | (?: :[-–]? | \s[-–—] | [–—]\s | — ) (?=\p{{Lu}}\p{{Ll}}*\.?\s.*\.)   # Finance –The bills were paid.
          (?! (?<=^To\s.*) (?:\p{{Lu}}\p{{Ll}}++\s?){{2,3}} , )      # not "To note an appeal -Mill Farm, Ambry."
      ) (?=\S)
    | (?P<title>\p{{Lu}}[^.:;]{{2,110}}+) [:.]?$                    # Finance.
    """,
    regex.VERBOSE,
)
_STANDING_SUBJECT = regex.compile(  # the usual titles that often have a second half: "Budget Monitoring – Quarter Two"
    r"\b(?:budget|update|monitoring|annual\s+report|work\s+programme)\b", regex.IGNORECASE
)
_NEEDS_SUBJECT = ("petition", "question")  # "Petition - Speed of traffic", unlike "Petitions - see below"
_TAKES_VALUE = regex.compile(  # names, a date or a short minute follow these titles: "Apologies: Ann Ash"
    r"\b(?:apolog|absen|present\b|attend|substitut|interest|election|appointment|next\s+meeting"
    r"|minutes|arising|correspondence|other\s+business)",
    regex.IGNORECASE,
)
_TIME_NOTE = regex.compile(r"\(\d{1,2}[.:]\d\d ?[ap]\.?m\.?\)")  # "Adjournment (9:40 p.m.)" has no text after its title
_COLON_DASH = regex.compile(r":\s?[-–—]\s")  # "Reports:- the hall": a title never continues after it
_UPPER_CASE_TITLE = regex.compile(
    r"""
      # APOLOGIES. There were none.
      (?P<title>\p{Lu}[\p{Lu}\d '’&,/()\-]{3,80}) (?:[.:…]+\s|\s+[-–—]\s) (?=.*\p{Ll})
    | # CHAIR’S REPORT The chair had been away.
      (?P<title> A\.?O\.?(?:\p{Lu}\.?){0,2}B\.? | \p{Lu}[\p{Lu}’'&\-]+(?:\s[\p{Lu}\d’'&(),\-]+){1,12} )
      \s(?=\p{Lu}\p{Ll}*\s.*\p{Ll}\.|i\.\s)
    | # APOLOGIES FOR ABSENCE were received
      (?P<title>\p{Lu}[\p{Lu}’'&\-]+(?:\s[\p{Lu}’'&(),\-]+){1,7})
      \s(?=(?:was|were|is|are|has|have|had|will|of|from|for)\s\p{Ll})
    """,
    regex.VERBOSE,
)
_FIRST_STOP = regex.compile(r"[.:](?<=\p{L}{5}\.|:)\s\K")  # which is not that of an abbreviation
_NEW_SENTENCE = regex.compile(  # "Recruitment The council thanked ...", "AOCB No other business was raised."
    rf"""
    (?=\s(?:[\p{{Lu}}•(]|[ia][.)])) (?<! \b(?:of|for|to|from|and|by|at|in|on|the|with|&|Honorary) | [:;(–—-] )
    \s (?= (?: The|There|This|These|It|An?|No|None|Nothing | (?!Dr|Miss)(?P<member>{ANY_TITLE}) )\b  # "Near Miss"
         | (?P<list> • | i\. | \(?[ai]\) )\s )""",
    regex.VERBOSE,
)
_ENDS_TITLE = regex.compile(  # "Parish Councillor – The ...", "County Councillor’s Report: The ..."
    rf"""(?x) (?! \S++ \s (?i:resolved|agreed|noted|approved)\b )
    (?! (?<!\b(?i:{"|".join(OFFICE_KINDS)}|unitary)\s) {CLLR} \s reports\b )     # a verb, unless "County" is before it
    \w++ (?:['’]s?)? (?: \s (?:\p{{Lu}}[\w-]*+|reports?|updates?|vacanc\w+|and|for|(?<=['’]s?\s)\w++) ){{0,4}}
    (?: \s?[:–—] | \s?-\s | (?<=\w{{6}})\.\s | \s(?:The|There|It)\s
      | (?<=['’]s?\s\w+) \s (?=(?:No|None|{ANY_TITLE})\b) )"""
)
_EXCLUSION_TITLE = regex.compile(
    r"""
    (?: [^.:–-]{1,50} [:–-] \s )?                                       # Local Government Act 1972 -
    (?: exclusion\sof | (?:motion|resolution)\sto\sexclude ) \s         # Exclusion of
    (?:the\s)? (?:press|public) \b                                      # the Press and Public
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def heads_exclusion(title: str) -> bool:
    """Whether a title is that of the item which excludes the press and public."""
    return _EXCLUSION_TITLE.match(title) is not None


def emphasis_of(block: Block) -> frozenset[str]:
    """The kinds of emphasis of a block or of the title that it starts with: "bold", "underlined", "capitals"."""
    is_bold = block.bold or _lead_end(block) > 0
    in_upper_case = (block.capitals and len(block.text) >= MIN_CAPITALS_CHARS) or (
        not is_bold and _upper_case_end(block.text) > 0
    )
    if not (is_bold or block.underlined or in_upper_case):
        return frozenset(("marked",) if block.kind == "heading" else ())
    kinds = {"bold": is_bold, "underlined": block.underlined, "capitals": in_upper_case}
    return frozenset(kind for kind, present in kinds.items() if present)


def title_end(block: Block, emphasis: frozenset[str] | None = None) -> int:
    """The length in characters of the title that a block starts with, or 0. Pass its `emphasis_of` if that is known."""
    text = block.text
    is_emphasised = bool(emphasis_of(block) if emphasis is None else emphasis)
    if item_reference(text) is not None or (is_emphasised and PAGE_REFERENCE.search(text)):  # "Apologies (Item 1)"
        end = len(text)
    elif is_emphasised:
        end = _lead_end(block) or (0 if block.bold else _upper_case_end(text)) or _emphasised_end(text)
    else:
        end = _line_break_end(block) or _plain_end(text) or (len(block.lead) if block.number else 0)
    colon_dash = _COLON_DASH.search(text, 0, end) if ":" in text else None
    return end if colon_dash is None else colon_dash.start()


def split_heading(block: Block, *, is_whole: bool = False) -> tuple[str, str]:
    """The title of an item's heading, and the text that runs on after it. A profile's title outranks the found one."""
    end = len(block.text) if is_whole else title_end(block)
    found = _split_at(block, end)
    listed = listed_title_end(block) or _unmarked_end(block, end)
    example = listed_title_end(block, EXAMPLE_TITLES)
    if listed and (any(map(str.isalnum, block.text[end:listed])) or found[0] not in HEADINGS):
        found = _split_at(block, listed)
    elif any(map(str.isalnum, block.text[end:example])):
        found = _split_at(block, example)
    return spaced_as_listed(found[0]), found[1]


def _unmarked_end(block: Block, found: int) -> int:
    """The end of a listed title that runs into a new sentence, or that was cut short at `found`; otherwise 0."""
    end = max(HEADINGS.ends(block.text), default=0)
    if not end or block.text[end:].lstrip()[:1].islower():
        return 0
    starts_sentence = _NEW_SENTENCE.match(block.text, end) or SENTENCE_WORD.match(
        " ".join(block.text[end:].split()[1:2])
    )
    return end if end > found or (starts_sentence and not (block.emphasised or block.lead)) else 0


def _split_at(block: Block, end: int) -> tuple[str, str]:
    title = PAGE_REFERENCE.sub("", ITEM_REFERENCE.sub("", block.text[:end]).rstrip())
    title = title.strip(" :–—-" if block.emphasised else " :.…–—-")
    rest = PAGE_REFERENCE.sub("", block.text[end:]).lstrip(" :.…–—-" if end else " ").rstrip(" :–—-")
    rest = rest.removeprefix("; ") if title in HEADINGS else rest
    label, _, subject = title.partition(":")
    if label_field(label) == "title" and (subject.strip() or rest):  # "Subject: Library Opening Hours"
        return (subject.strip(), rest) if subject.strip() else (rest, "")
    return title, rest


def _upper_case_end(text: str) -> int:
    """Where a title in upper case ends that runs on into a sentence; 0 if there is none."""
    match = None if text[1:2].islower() else _UPPER_CASE_TITLE.match(text)
    return match.end("title") if match else 0


def ignore_reference_style(block: Block) -> None:
    """Judge the style of a title without the reference after it, which is often plain: "APOLOGIES (Item 1)"."""
    start = block.text.rfind("(") if block.text.endswith(")") else -1
    if start < 1 or not (ITEM_REFERENCE.match(block.text, start) or PAGE_REFERENCE.match(block.text, start)):
        return
    title = block.text[:start].rstrip()
    block.capitals = in_capitals(title)
    if block.lead.rstrip() == title:
        block.bold = bool(block.bold_spans)
        block.underlined = not block.bold_spans
        block.lead = ""


def _lead_end(block: Block) -> int:
    """Where the emphasised opening of a paragraph ends; 0 if it is only the start of a sentence."""
    if len(block.lead) < MIN_LEAD_CHARS:
        return 0
    for cue in find_cues(block.text):  # "Finance: RESOLVED", and plain "that ..."
        if MIN_LEAD_CHARS <= cue.start < len(block.lead):
            return len(block.text[: cue.start].rstrip(" :"))
    rest = block.text[len(block.lead) :].lstrip()
    if _TIME_NOTE.fullmatch(rest):
        return len(block.text)
    runs_on = rest[:1].islower() and rest[1:2] not in ".)"  # "MATTERS ARISING", and plain "a) the pond"
    return 0 if runs_on and block.lead.rstrip()[-1:].isalpha() else len(block.lead)


def _line_break_end(block: Block) -> int:
    """Where the first line of a numbered paragraph ends, if the author broke it early; otherwise 0."""
    if block.number is None or len(block.lines) < 2 or block.lines[1].text.lstrip()[:1].islower():
        return 0
    title = block.lines[0].text.strip().removeprefix(block.label or "").strip()
    broken = next_word_fitted(block.lines[0], block.lines[1], max(below.box.x1 for below in block.lines[1:]))
    return len(title) if broken and block.text.startswith(title) and not SENTENCE_WORD.search(title) else 0


def _emphasised_end(text: str) -> int:
    """Where a title ends if the narrative after its dash or colon is emphasised too; otherwise the end of the text."""
    match = _PUNCTUATED_TITLE.match(text) if text.endswith(".") else None
    runs_in = match is not None and is_narrative(text[match.end() :]) and not SENTENCE_WORD.search(match["title"])
    return match.end("title") if match and runs_in else len(text)


@cached(maxsize=1024)  # minutes repeat their wording, and a heading is read again when it is split
def _plain_end(text: str) -> int:
    """Where a title ends that is in the same style as the text after it."""
    is_purpose = text.startswith("To ")  # "To note what has been paid" is a title, although it has a verb

    def is_title(end: int) -> bool:
        return is_purpose or not SENTENCE_WORD.search(text, 0, end)

    punctuated = _PUNCTUATED_TITLE.match(text)
    stop = _FIRST_STOP.search(text, 0, MAX_PLAIN_TITLE_CHARS)
    for match in _NEW_SENTENCE.finditer(text, 3, stop.start() if stop else MAX_PLAIN_TITLE_CHARS):
        if match["member"] and punctuated is not None and _is_inside_sentence(text[punctuated.end() : match.start()]):
            break
        if match["member"] and (is_purpose or match.start() > SHORT_TITLE_CHARS):  # "To invite Councillors to declare"
            continue
        rest = _ENDS_TITLE.match(text, match.end()) if match["member"] else None
        if rest is not None and not find_people(rest.group()):
            continue
        if (match["list"] or SENTENCE_WORD.search(text, match.end())) and is_title(match.start()):
            return len(text[: match.start()].rstrip(","))
    if punctuated is not None and not _continues_after_dash(punctuated, text):
        return punctuated.end("title") if is_title(punctuated.end("title")) else 0
    longest = MAX_PURPOSE_CHARS if is_purpose and ". " not in text else MAX_PLAIN_TITLE_CHARS
    return len(text) if len(text) <= longest and is_title(len(text)) else 0


def _is_inside_sentence(words: str) -> bool:
    """Whether the words between a title's dash and "Councillor" have begun a sentence: "The Ward", "County"."""
    if any(person.raw == words.strip() for person in find_people(words)):  # the title names who reports
        return False
    if len(words.split()) == 1 or _NEW_SENTENCE.match(f" {words}"):
        return True
    return words.rpartition(" ")[2].islower() or ends_mid_phrase(words, Ending.TITLE)


def _continues_after_dash(title: regex.Match[str], text: str) -> bool:
    """Whether the words after a dash are the second half of a title, as in "Trees – Future Options"."""
    if title.group().rstrip()[-1:] not in "-–—":
        return False
    rest = text[title.end() :]
    words = title_case_words(rest)
    if not words:
        return False
    if _STANDING_SUBJECT.search(title["title"]):
        return len(words) > 1 and rest[0].isupper() and not starts_with_person(rest)
    return not has_standing_words(title["title"])


def title_case_words(text: str) -> list[str]:
    """The main words of a text in title case; none if it is in lower case or is a sentence."""
    words = [word for word in text.split() if len(word) > MAX_MINOR_WORD_CHARS]
    if not words or any(word[0].islower() for word in words) or ". " in text or SENTENCE_WORD.search(text):
        return []
    return words if text[-1].isalnum() or text[-1] in "):" else []


def is_subtitle(title: str, rest: str) -> bool:
    """Whether the words after a colon or dash may be the rest of a title, as in "Call-in: sale of the pier"."""
    if title in HEADINGS:
        return False
    if SENTENCE_WORD.search(rest.lower()) or names_nobody(rest) or starts_with_person(rest):
        return False
    is_value = "£" in rest or _TAKES_VALUE.search(title)
    if len(title_case_words(rest)) > 1 and len(rest) <= MAX_PLAIN_TITLE_CHARS and not is_value:
        return True
    may_have_subject = not has_standing_words(title) or title.lower() in _NEEDS_SUBJECT
    return may_have_subject and len(rest) <= SHORT_TITLE_CHARS and rest[-1].isalnum() and ". " not in rest


def may_be_all_title(title: str, rest: str) -> bool:
    """Whether a line that was cut in two may be one title: it is no sentence, and no label with its value."""
    takes_value = _TAKES_VALUE.search(title) or (has_standing_words(title) and not _STANDING_SUBJECT.search(title))
    is_label = takes_value and len(title.split()) <= MAX_LABEL_WORDS  # "Next meeting: 4 May", "Petitions - see below"
    if title in HEADINGS or is_label or names_nobody(rest) or starts_with_person(rest):
        return False
    if title and (has_finite_verb(rest) or SENTENCE_WORD.match(rest.lower())):  # "Pier: it is shut", "Pier - noted"
        return False
    if not title and len(rest) > MAX_PLAIN_TITLE_CHARS and has_finite_verb(rest):  # a sentence without its stop
        return False
    is_sentence = ends_clause(rest) or ". " in rest or is_narrative(rest) or find_cues(rest)
    return len(rest) <= MAX_PURPOSE_CHARS and not is_sentence


def is_long_title(text: str) -> bool:
    """Whether a plain text that is too long for a usual title is no sentence either, like the subject of a hearing."""
    is_sentence = ends_clause(text) or has_finite_verb(text)
    return MAX_PLAIN_TITLE_CHARS < len(text) <= MAX_PURPOSE_CHARS and not is_sentence
