"""What one line says about an application: the references that it introduces, its details and any remark."""

from collections.abc import Sequence
from functools import lru_cache
from itertools import pairwise

from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.applicants import read_applicant
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.applications.references import ApplicationNumber, find_references, linked_references
from agendaparse.grammar.applications.subjects import (
    Subject,
    address_score,
    is_address,
    split_subject,
    starts_proposal,
    starts_site,
)
from agendaparse.grammar.applications.works import names_building_works, starts_building_works
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE, CLLRS
from agendaparse.grammar.sentences import first_sentence, sentences, without_brackets
from agendaparse.grammar.tables.payments import has_money

_BEFORE_REFERENCE = regex.compile(
    r"""\W*
        (?: (?:agenda\ )? item (?:\ no\.?)? \ \w{1,4} \W*                  # "Agenda item 5: "
          | \w{1,3} [.)] \                                                 # "b) "
          | \d [\d.]* \ \W*                                                # "7.2 - "
        )?
        (?: to \ (?:consider|discuss|note) \  )?                           # "To consider "
        (?: application\ for\ (?:\w+\ ){1,2} (?:permission|consent) \  )?  # "Application for outline permission "
        (?: numbers? \  )?                                                 # below a title that says of what
    """,
    regex.IX,
)
# A verb that makes a line prose: "The agent spoke", "Members unanimously refused". A description of works may have
# "oak to be felled" or "new felt roof".
NARRATIVE = regex.compile(
    rf"""\b(?: was|were|had|has|have|is|are|(?<!\bto\ )be|would|will|declared|considered|presented|spoke|noted|reported
          | advised|asked|explained|gave|said|wished|commented|discussed|felt(?!\ (?:flat\ )?roof)
          | (?:committee|council|{CLLRS}|members)\ (?:\w+ly\ )?
            (?:approved|granted|refused|deferred|agreed|resolved|voted) )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_NOT_A_DESCRIPTION = regex.compile(
    rf"""^ (?: the | this | an? | {ANY_TITLE}                            # "The site was visited", "Mr Ash spoke"
             | members | note | see | comments? | moved | seconded ) \b  # "See the plans"
       | \b (?: report | officer | pages? | item ) \b                    # "Late report circulated"
    """,
    regex.IX,
)
_PROCEEDINGS = regex.compile(
    r"""  ^(?:\w+\ ){0,2} (?: speakers? | speaking | objectors? | site\ (?:visit|inspection)s? | recording | webcast
                            | interests? | debate | discussion | presentation | questions | updates? | representations
                          ) (?=\W*$|:|\ [-–(]|\ (?:\w+ed|held|by|from)\b)   # "Late representations received"
        | \b(?:the|this)\ meeting\b(?!\ (?:house|room|hall))   # "Papers handed out at the meeting"
    """,
    regex.IX,
)
_MOTION = regex.compile(
    rf"""  (?:it\ was\ )?(?:moved|proposed|seconded)(?:\ by|\ that|:?\ {ANY_TITLE})\b  # "Moved by the Chair"
         | {ANY_CLLR}\b[^.;:]{{1,60}}\ (?:moved|proposed|seconded)\b                   # "Councillor Ash moved"
         | (?:\w+\ ){{0,3}} (?:moved|proposed|proposal|motion):?\ that\b            # "Ann Ash moved that"
         | \W?(?:that|to\ (?:approve|grant|refuse|defer|accept))\ (?:the\ |this\ |planning\ )?
           (?:application(?!\ site)|permission|officer|recommendation)             # "To approve the application"
    """,
    regex.IX,
)
_MENTION = regex.compile(
    r"""\b(?: of|under|to|on|following|permission|approved|previous
            | pursuant\ to\ [\w ]{1,40}\(                  # pursuant to outline permission (ref. 29/0412/OUT)
    )\s*$""",
    regex.IX,
)
_EARLIER_PERMISSION = regex.compile(  # matched backwards
    r"""(?r)\b(?: (?:(?<!(?:grant|refusal)\ )of|under|by|on|to|following)
                  \ (?:the\ )?(?:(?:outline|planning)\ ){0,2}(?:permission|consent|approval)
                | (?:previous|earlier|original|extant|existing)\ (?:\w+\ )?(?:permission|consent|approval|application) )
        \ """,
    regex.IX,
)
_REMARK = regex.compile(
    r"""(?:^|\s*[-–—:.,]\s+|\ [-–]|\s+(?=(?-i:\p{Lu})))(?=
          no\ (?:(?-i:\p{Lu}{1,3}C)\ )?(?:objections?|comments?|observations?)  # also "No PC objection"
        | (?:objections?|object(?:ed)?|support(?:ed)?)\b
        | (?:(?:planning\ )?permission\ (?:has\ been\ |was\ )?|application\ )?
          (?:approved|granted|refused|permitted|deferred|withdrawn)\b(?!\ (?:plans|under|scheme|development))
        | (?:it\ was|this\ application|the\ (?:application|council|committee|(?:parish|town)\ council))
          \ (?:\w+ly\ )?(?:\w+ed|objects|supports|recommends|ha[sd]\ no)\b
        | (?:it|this\ application|the\ application)\ was\b | resolved\b | recommend
        | proposed\ (?:by\ )?(?-i:\p{Lu})[\w. ]{1,30},?\ seconded\b
    ) | \s*[-–—.]\s*(?=(?:permission|consent|permit|refus(?:e|al)|approv(?:e|al)|pending|noted)
                     (?:\ with\ conditions)?\W*$)
      | \s+(?=be\ (?:approved|granted|refused|deferred)\b)""",
    regex.IGNORECASE | regex.VERBOSE,
)
HEADS_LIST = regex.compile(r":$|\b(?:applications|decisions)\b", regex.IGNORECASE)
_DASH = regex.compile(r"(?: [-–—]|:) (?=\p{Lu})")
# Of "(31/0412/F)", also with codes such as an officer's initials.
_EMPTIED_BRACKETS = regex.compile(r"\(\s+-\s+(?:, [\p{Lu}\d/.]{2,10}){0,5}\)")
_ASIDE_START = regex.compile(r"\(|\b(?:which|where|that)\b")
MAX_ADDRESS_WORDS = 25
WORDS_PER_FEATURE = 5  # by which an address may be longer for each point of its `address_score`
MAX_COMMENT_WORDS = 10  # of a comment that is no sentence; a longer phrase may describe works "to support" a roof
MAX_HEADING_WORDS = 60


def heading_references(line: FieldLine, *, is_title: bool = False) -> list[ApplicationNumber]:
    """The references that a line introduces, as opposed to those that a sentence or a proposal mentions."""
    found = find_references(line.text) if line.field not in ("decision", "recommendation") else []
    if not found:
        return []
    if leads_line(found[0], line):
        labelled = line.field == "reference"
        if not (labelled or found[0].certain) and has_money(line.text):  # the number of a cheque
            return []
        return [
            reference._replace(certain=reference.certain or labelled)
            for reference in linked_references(line.text, found)
        ]
    heading = line.text if is_title else split_remark(line.text)[0]
    if found[0].end > len(heading):  # the number follows the verdict: "4 Mill Lane - Approved (31/0412/F)"
        heading = line.text
    found = [reference for reference in found if reference.end <= len(heading)]
    if not (is_title or _is_heading(heading)):
        return []
    chosen = _own_references(line._replace(text=heading), found, is_title=is_title)
    return [reference for reference in linked_references(heading, chosen) if reference.certain or is_title]


def leads_line(reference: ApplicationNumber, line: FieldLine) -> bool:
    """Whether only a label, or the number of an item, comes before a reference."""
    return line.field == "reference" or _BEFORE_REFERENCE.fullmatch(line.text, 0, reference.start) is not None


def cites_next(text: str) -> bool:
    """Whether a reference after a text is only cited: "Variation of condition 2 of "."""
    return _MENTION.search(text) is not None


def cites_permission(text: str) -> bool:
    """Whether a reference after a text is that of an earlier case, even in a sentence: "under outline consent "."""
    return _EARLIER_PERMISSION.match(text) is not None


def cited_permissions(heading: str) -> list[ApplicationNumber]:
    """The numbers of the earlier cases that a heading cites: "To vary condition 2 of permission 29/0412/FUL"."""
    return [number for number in find_references(heading) if cites_permission(heading[: number.start])]


def _is_heading(text: str) -> bool:
    """Whether a text is short and is no sentence. A description may have a verb: "Removal of a wall that is unsafe"."""
    return len(text.split()) <= MAX_HEADING_WORDS and (
        not NARRATIVE.search(text) or (all(split_subject(text)) and starts_proposal(text))
    )


def _own_references(heading: FieldLine, found: list[ApplicationNumber], *, is_title: bool) -> list[ApplicationNumber]:
    """The numbers of a heading from its own onwards, without those of earlier applications that it cites."""
    text = heading.text
    bracketed = [index for index, reference in enumerate(found) if text[: reference.start].rstrip().endswith("(")]
    if heading.field == "proposal" and not bracketed:
        return []
    if not (bracketed or is_title) and ((closing := _closing_reference(text, found)) or starts_proposal(text)):
        found = closing
    if not found:
        return []
    before = text[: found[0].start]
    if cites_next(before) or cites_permission(before.removesuffix("(") if len(found) > 1 else before):
        # "Variation of condition 2 of 29/0412/FUL to allow ...", unless its own number is set off after that
        own = (at for at in range(1, len(found)) if _is_set_off(text, found[at - 1], found[at]))
        return found[next(own, len(found)) :]
    return found[bracketed[-1] :] if bracketed and starts_proposal(text) else found


def _is_set_off(text: str, cited: ApplicationNumber, number: ApplicationNumber) -> bool:
    """Whether a number is a detail of its own, and continues neither the list of cited ones nor their sentence."""
    between = text[cited.end : number.start].rstrip()
    if text[number.end :].lstrip(") ")[:1].islower():  # "of 29/0412/FUL (30/0100/NMA) at Fernlea"
        return False
    return between.endswith(("(", " -", " –")) or (between.endswith((",", ":", ".")) and address_score(between) > 0)


def _closing_reference(works: str, found: list[ApplicationNumber]) -> list[ApplicationNumber]:
    """The numbers that end a description. If it cites others, they must directly follow the address."""
    start = next(at for at in range(len(found)) if linked_references(works, found[at:])[-1] == found[-1])
    before = works[: found[start].start]
    is_in_aside = len(found) > 1 and before.count("(") > before.count(")")
    if is_in_aside or found[-1].end < len(works.rstrip(" .)")):
        return []
    if start:
        between = works[found[start - 1].end : found[start].start]
        if not address_score(between) or between.split()[-1].islower():
            return []
    return found[start:]


def file_numbers(text: str, references: Sequence[ApplicationNumber]) -> set[str]:
    """The numbers that are the first application's in another series: "31/00412/FUL EB.0645/1/D"."""
    if len(references) < 2 or text[references[0].end : references[1].start] not in (" ", " / "):
        return set()
    first, *others = references
    # The "F" of "EB.0645/F" is no type.
    untyped = (reference for reference in others if not reference.is_planning or "." in reference.text)
    return {reference.text for reference in untyped if reference.leading_digits != first.leading_digits}


def without_references(text: str, references: Sequence[ApplicationNumber]) -> str:
    """A heading with a dash in place of its references."""
    if not references:
        return text
    return _EMPTIED_BRACKETS.sub(" - ", f"{text[: references[0].start]} - {text[references[-1].end :]}")


def applicant_in(line: FieldLine) -> str | None:
    """The applicant's name in the value of a label."""
    return read_applicant(line.text, may_be_agent=line.field == "applicant_or_agent")


def is_prose(text: str) -> bool:
    """Whether a text is a sentence about a site or a proposal, and not the address or the description itself."""
    verbs = NARRATIVE.finditer(_ASIDE_START.split(without_brackets(first_sentence(text)), maxsplit=1)[0])
    is_detail = (starts_site(text) or starts_proposal(text)) and not text.startswith("The propos")
    return not is_detail and any(verb.group().islower() for verb in verbs)


def is_motion(text: str) -> bool:
    """Whether a text starts as a motion does. The label "Proposal" may head one, as well as the works."""
    if _MOTION.match(text) is None:
        return False
    return not starts_building_works(text.partition(": ")[2])  # "Proposed by Mr Roe: two storey extension"


def is_on_proceedings(text: str) -> bool:
    """Whether a line is a note on the meeting, and so gives no site or works: "Speakers: Ms Roe (Quay Homes)"."""
    opening = _DASH.split(text, maxsplit=1)[0]
    if not _PROCEEDINGS.search(opening):
        return False
    return not (starts_proposal(opening) or is_address(opening) or names_building_works(text))


def is_description(text: str) -> bool:
    """Whether the line after a site can be a proposal, although it has none of the usual words."""
    return len(text.split()) > 2 and not _NOT_A_DESCRIPTION.search(text)


@lru_cache(maxsize=512)  # a line is read to cut its list, and again for its fields
def split_remark(text: str) -> tuple[str, str]:
    """Split a heading from the verdict or the sentences of discussion that follow it."""
    match = _REMARK.search(text)
    end, resume = match.span() if match else (len(text), len(text))
    starts = {start for start, _ in sentences(text[:end])} | {dash.end() for dash in _DASH.finditer(text, 0, end)}
    for start, stop in pairwise([*sorted(starts - {0}), end]):
        clause = text[start:stop]
        runs_into_remark = stop == end and text.startswith(", it was", end)
        if is_prose(clause) or runs_into_remark or (_is_comment(clause) and not _DASH.match(text, end)):
            is_set_apart = _DASH.match(text, end) is not None  # "The roof is low - NO OBJECTION"
            return text[:start].rstrip(" :-–—"), f"{text[start:end]}. {text[resume:]}" if is_set_apart else text[start:]
    return text[:end], text[resume:]


def _is_comment(clause: str) -> bool:
    """Whether a clause is like "Approval recommended", and not "Approval of reserved matters"."""
    if len(clause.split()) > MAX_COMMENT_WORDS or find_references(clause):
        return False
    return split_subject(clause) == Subject() and read_comment(clause) is not None


def read_subject(heading: str, *, named: bool) -> Subject:
    """The site and the proposal in a heading. A site that is too long for an address is left out."""
    site, proposal = split_subject(heading, named=named)
    if site and len(site.split()) > MAX_ADDRESS_WORDS + WORDS_PER_FEATURE * address_score(site):
        site = None
    return Subject(site, proposal)
