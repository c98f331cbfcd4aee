"""The site and the proposal in the heading of an application, which may print them in either order."""

from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.works import TREE_BEFORE_WORKS, names_building_works, starts_building_works
from agendaparse.grammar.names.titles import ANY_CLLR, COMMON_HONORIFIC
from agendaparse.grammar.names.words import COMPANY_SUFFIX
from agendaparse.grammar.sentences import without_brackets
from agendaparse.grammar.streets import CERTAIN_STREET_WORDS, STREET_WORDS
from agendaparse.grammar.text import POSTCODE
from agendaparse.utils.grouping import join_consecutive

_POSTCODE = regex.compile(rf"{POSTCODE.pattern}|\b(?:[NS][EW]?|[EW]C?)\d{{1,2}}$")  # or a London district: "SE1"
_STREET_WORD = regex.any_of(STREET_WORDS)
_BEFORE_WORKS = r"^(?:internal|external|associated|tree)\ "  # "Internal Works" is no factory, unlike "Gas Works"
# Capitalised: "Rose Cottage", "Gas Works", but not "new barn" or "Tree Works".
_PLACE_WORD = regex.compile(
    rf"""\b(?=\p{{Lu}})(?i:
        {_STREET_WORD}|st|green|end|view|rise|gate|estate|farm|cottages?|house|hall|lodge|barns?|mill|school|college
      | church|inn|arms|hotel|centre|yard|manor|meadows?|fields?|quarry|station|ffordd|heol|stryd|lôn|croft
      | (?=works)(?<!{_BEFORE_WORKS})works
    )\b""",
    regex.VERBOSE,
)
_NAMED_PLACE = regex.compile(r"(?:\p{Lu}[\p{L}'’-]++ ){1,3}(?:Farm|Cottages?|Green|Manor)")  # but "Pool House" is works
_STREET = regex.compile(rf"\b(?:{regex.any_of(CERTAIN_STREET_WORDS)})\b", regex.IGNORECASE)
_STREET_IN_ADDRESS = regex.compile(  # with a house before it and a town after it: "Fernlea Back Lane Overton"
    rf"^(?:\p{{L}}+ ){{2,5}}{_STREET.pattern}(?: (?!ward\b)\p{{L}}+){{1,4}}$", regex.IGNORECASE
)
_LOCATION = r"""(?:
      (?:garden\ |vacant\ )?(?:lands?|site|plot|field|tir)\b,?\ (?:at|to|off|adj\w*|on|of|in|between|bounded|opposite
          |rear|r/o|behind|near|known|lying|located|parcel|formerly|approx\w*|north|south|east|west|[NSEW]{1,2}\b|\d)
    | (?:former|rear\ of|r/o|unit|flat\ \w{1,2}\b|site\ \d)\b
)"""
_NUMBER_OF_HOMES = r"""(?:  # "14 dwellings with parking", but not the address "3 Council Houses, Mill Lane"
    \d{1,4}\ (?:[\w.-]+\ ){0,2}(?:dwellings|houses|homes|flats|apartments|bungalows)(?=\.|$|\ (?:with|and|at|on)\b)
)"""
_NAMED_HOMES = regex.compile(r"\d+ \p{Lu}\w+ (?:Houses|Bungalows|Flats)")
_STARTS_LOCATION = regex.compile(_LOCATION, regex.IX)
_STARTS_SITE = regex.compile(
    rf"""{_LOCATION} | \d{{1,4}}[a-z]?(?:\ ?(?:[-–/,&]|to|and)\ ?\d{{1,4}}[a-z]?)*,?[ ]
        (?!no\b|x\b|\w+\ (?:19|20)\d\d\b)(?-i:\p{{Lu}})   # not a quantity or a date""",
    regex.IX,
)
_PROPOSAL_WORD = r"""(?:
      (?:re-?)?(?:erect|construct|develop(?:ment\ (?:of|for|to))|build\b(?=\ an?\b)|instat)\w* | redevelop\w*
    | (?:part(?:ial)?\ )?demoli\w+ | change\ of\ use | conver[st]\w+ | propos(?:ed|al) | alterations? | extensions?
    | install\w* | retention | retrospective | replace\w* | removal | variation | vary | discharge | formation | siting
    | creation | provision | display | sub-?division | refurbish\w+ | renewal | use\ of | fell(?:ing)? | tree\ ?works?
    | (?:full|outline|hybrid|householder|major|local|section\ 73|revised|amended)
        \ (?:planning\ )?(?:application|permission)
    | outline | reserved\ matters | approval\ of | listed\ building\ consent | (?:planning\ )?permission\ (?:in|for)
    | (?:single|two|three|one|first|second|ground|\d)[\ -](?:stor(?:e?y|ies)|floor(?!,|\ \d))  # not "First Floor,"
    | (?:loft|garage|barn)\ conversion | certificate\ of\ lawful(?:ness|\ existing)
    | (?:rear|side|front|roof)\ (?:extension|dormer) | (?:residential|mixed[\ -]use)\ development
    | (?:new|detached)\ (?:\w+\ ){0,2}(?:dwelling|house|garage|access|premises|building)\w*
    | (?:determination\ of\ an?\ )?applications?\ (?:for|to) | (?:review|grant|transfer)\ of
    | non[\ -]?material\ amendments? | works\ to | renovation | rebuild(?:ing)? | relocation\ of | continued\ use
    | prior\ approval | (?:prior|agricultural)\ notification | lawful\ development | compliance\ with\ conditions?
    | (?:relaxation|modification|enlargement|insertion|addition|reduction|restoration|widening|pruning)\ of
    | (?:alter(?:ing)?|extend|create|prune)(?!\ (?-i:Centre|Cottage|Farm|House)\b) | crown\ (?:reduc|lift|thin)\w*
    | (?:reduce|remove)(?=[^.;]{1,40}\ (?:trees?|branch(?:es)?)\b)
    | (?:club\ )?premises\ (?:licence|certificate) | temporary\ event\ notices?
)\b"""
_KIND_OF_WORKS = r"(?:(?:rear|side|front|single|lean-to|internal|external|temporary)(?:\ and\ |[\ /])){0,2}"
_STARTS_PROPOSAL = regex.compile(
    rf"""  (?:an?\ |the\ |to\ )? {_KIND_OF_WORKS} {_PROPOSAL_WORD}
         | {_NUMBER_OF_HOMES}
         | (?:\w+\ ){{0,3}} {TREE_BEFORE_WORKS}    # "Row of 7 Conifers - reduce"
    """,
    regex.IX,
)
_MENTIONS_WORKS = regex.compile(
    r"\b(?:dwelling\w*|extensions?|conversion|storey|flats|homes|licen[cs]e|consent|signs?|signage|panels|windows"
    r"|dormers?|parking|turbines?|conservatory|porch|(?<!(?-i:The) )bungalows?"
    r"|fencing|carport|outbuildings?|(?-i:fell)|rooflights?|(?:commercial|industrial) building"
    r"|heat pumps?|dropped kerbs?|home office|double garage|decking|polytunnels?|man[eè]ge"
    rf"|(?:balcony|fence|pergola)(?! (?:{_STREET_WORD}|end|farm|house|cottage)\b)"  # not "Fence End"
    r"|(?<!(?-i:The) (?:\w+ )?)(?:shed|(?:garden|sun) room))\b",  # not "The Old Shed"
    regex.IGNORECASE,
)
_STRUCTURE = regex.compile(  # works, unless it is in the name of a place: "Stable Block", but "The Stables"
    r"""\b(?: garages?|stables?|orangery|annexe?|summer\ ?house|greenhouse|workshop|store|office|building|roof|walls?
            | gates|steps|pool|tennis\ court|access|driveway|caravans?|mast|canopy )\b""",
    regex.IX,
)
# The gap after the site in "4 Mill Lane, erection of", "4 Mill Lane for the erection of" or "4 Mill Lane Erection of".
_PROPOSAL_AFTER_SITE = regex.compile(
    rf"(?:[,;]\ |\ for\ (?:the\ )?|\ (?=(?-i:\p{{Lu}})))(?={_PROPOSAL_WORD})", regex.IX
)
_PART_OF_BUILDING = regex.compile(r"\b(?:floor|level|entrance|elevation|front|rear|side)\W*$", regex.IGNORECASE)
_SENTENCE_AFTER_SITE = regex.compile(  # "4 Quay Drive Dropped kerb"
    rf"(?:\b(?=\p{{Lu}})(?i:{_STREET_WORD}|farm)|{POSTCODE.pattern})\K"
    rf",? (?!(?i:{_STREET_WORD}|farm|house|cottage)\b)"  # not inside "4 Park Road rear extension"
    r"(?=\p{Lu}[\p{Ll}-]+ (?!(?:and|of|on|in)\b)\p{Ll})"
)
_SITE_AFTER_PROPOSAL = regex.compile(
    rf"""(?:,?\ (?:located\ |situated\ )?(?:at|on)\ (?:an?\ |the\ )?|,\ )(?={_LOCATION})    # dwellings on land east of
       | (?<=alterations|extensions?)\ to\ (?=\d{{1,3}}\ \w+\ {_STREET.pattern})            # extension to 4 Mill Lane
       | ,?\ (?:(?:at|for\ premises\ known\ as|in\ respect\ of)\ (?-i:the\ (?!Rear|Front|Side))?|(?-i:at))
         (?=(?-i:[\p{{Lu}}\d]))                                                             # a porch at 4 Mill Lane""",
    regex.IX,
)
_BEFORE_CAPITALS = regex.compile(  # where an address may follow with no word before it: "a porch, Hill Farm, Overton"
    r"""(?: (?<=\b\p{Ll}{3,20}\)?) ,
          # Without a comma, only after a noun: "a wall along Mill Lane, Overton" is all a proposal.
          | (?<=\b(?i:access|porch|property|conservatory|site
                     |(?:building|dwelling(?:\ ?house)?|elevation|extension|garage|shed)s?)) ,?
        )\ (?=[\p{Lu}\d])""",
    regex.VERBOSE,
)
_BEFORE_FULL_ADDRESS = regex.compile(  # a whole address needs less: "A PORCH, HILL FARM, MILL LANE"
    r"""(?: [,.] | (?<=\))
          | (?<=\b\p{Ll}{4,20})(?<!\b(?:from|onto|into|with|along|near|opposite|behind|between|\w+(?:ing|ed|side|nt)))
            (?<!\bto\ \w{4,20})(?=\ \d)                         # "a porch| 4 Mill Lane", but not "to serve| 4"
        )\ (?=[\p{Lu}\d])""",
    regex.VERBOSE,
)
_REPORTS_EVENT = regex.compile(r"(?<!\b(?:which|that)) (?:has|have|had|was|were) ")
_COMPANY = regex.compile(rf"\b(?:{COMPANY_SUFFIX})$", regex.IGNORECASE)
_AFTER_LICENCE = regex.compile(
    r"""
    (?<= \b (?: licen[cs]e | consent | certificate | notice | act\ \d{4} ) )
    (?: , | \ for ) \ (?=[\p{L}\d])  # "Premises licence for The Plough", "Licensing Act 2003, 4 Mill Lane"
    """,
    regex.IX,
)
_AFTER_LEAD_IN = regex.compile(
    r"""  (?<=\b(?:on|in|consider)\ an\ )application\ for\b                # "Report on an| application for"
        | ^by\ (?:(?!for\ )\S+\ ){1,8}for\ \K                            # "by Quay Ltd for| the erection of"
        | ^appeal\ (?:against\ refusal,|(?:application\ )?for)\ \K       # "Appeal for| Land at Fernlea"
    """,
    regex.IX,
)
# Each unbounded lookbehind follows a lookahead, or it would scan a long word again from each of its letters.
_SEPARATOR = regex.compile(
    rf"{TREE_BEFORE_WORKS}(*SKIP)(*FAIL)"
    r"""| \([^()]{1,200}+\)(*SKIP)(*FAIL)                                # nothing inside brackets
        | (?<!\d)\ [-–—]{1,2}\ ? | \ ?[-–—]{1,2}\ (?!\d) | (?<=\D)(?<!\d\ )[-–—]\ | (?=\ )(?<=\d{4}|/\w+)\ [-–—][ ]
                                                                        # a dash, but not in "7 - 9 Ash Road"
        | (?<=\b\p{Lu}\p{Ll}{3,20})-(?=[Pp]roposed\ )                    # "Hill Farm-proposed barn"
        | \ ?[:|]\  | \ ?;\ (?!\p{Ll})                                  # a colon, a bar or a semicolon
        | (?=;)(?<=\b\p{Lu}\w+);[ ] | ;\ (?=land\ |no\ )                # but not one between two kinds of works
        | (?<=[\p{Ll})]{3}|\ \d[A-Z]{2}|\b(?:End|Way|Row|Inn))\.\ (?!of\ )  # a stop, but not in "Const. of"
        | (?<=\)|\ \p{Lu}\d|\p{Lu}{4})\.\ (?=\d{1,4}\p{L}?\ \p{Lu}|(?i:land)\ )  # "(Class E). 4 Mill Lane"
    """,
    regex.VERBOSE,
)
_DASH_OR_COLON = regex.compile(r" ?(?:[-–—]{1,2}|:) ?")
_NOUN_OF_ACTION = regex.compile(  # "repointing of chimney", "minor changes to doors", but not "members to reply"
    r"(?:[\w-]+ )?[\w-]+(?<![eo]rs|llrs) (?:of|(?<=s )to) \w"
)
_NOTE_ON_CASE = regex.compile(
    r"""  ^(?: for | not? | see | to | as | in | on | by | from | under | still | \w+ed )\b  # "for information only"
        | \b(?: \w+(?:[eo]rs|llrs)\ to | clerk | council | meeting | reply | respon\w+ | \w+day | date | due )\b
        | ed$                                                                                # "not yet decided"
    """,
    regex.IX,
)
_LAST_BRACKET = regex.compile(r"(?P<outside>[^()]++)\((?P<inside>[^()]++)\)\W*")
_ASIDE = regex.compile(
    rf"""\s*[(\[](?:(?:report|pages?|item|agenda|application|ward|ref)\b[^()]*|[^()]*\bwards?|[\s:.]*)[)\]]
      | \ [-–]\ see\ .*
      | ,?\ (?:on\ behalf\ of|submitted\ by)\ (?:(?!\ (?:at|for)\ )[^-–—:;]){{1,80}}+$
      | \ for:?\ (?:{COMMON_HONORIFIC}|Messrs)\b.*
      | \ for\ (?:[\w&]+\ ){{1,4}}(?:{COMPANY_SUFFIX}|(?<!\d\ (?:\w+\ )?)(?-i:H)omes)\b\.?$  # not "for 30 homes"
    """,
    regex.IX,
)
_APPLICANT_BEFORE_SITE = regex.compile(
    rf" for:? (?:{COMMON_HONORIFIC}|Messrs)\b(?:\.? (?:\p{{Lu}}[\w'’-]*|&|and)){{1,8}}(?= at )"
)
_NOTE_ON_PAPERS = r"\((?:\w+ ){1,2}(?:details|plans?|drawings?|information|application)\)"  # "(amended plans)"
_NOTE_BESIDE_SITE = regex.compile(rf"^{_NOTE_ON_PAPERS} ?| {_NOTE_ON_PAPERS}$", regex.IGNORECASE)
_NOT_A_SITE = regex.compile(
    rf"\b(?:acts?|applica(?:nt|tion)s?|ward|report|item|committee|planning|licensing|hearing|major|minor|{ANY_CLLR})\b"
    r"|\b(?:appeal|awaiting|comments?|conditions?|consultation|deadline|decisions?|notification|pending|received"
    r"|required|status|validated)\b"
    r"|^(?:details?|description|enforcement|housing|notes?|numbers?|presentation|subject|summary|type|update"
    r"|works?)$"  # a label
    rf"|{_BEFORE_WORKS}works$"
    r"|\b(?:approval|consent|permission|plans|refusal|request|resubmission)$"  # "Approval| for a barn"
    r"|\b(?:plan|order)$"  # a document
    r"|^(?:to|that) "  # a decision
    r"|\d/|\d{6}|\b20\d\d$|\b(?:of|for|re|to|(?-i:an?))$"  # another number, a date, or part of a phrase
    r"|^(?-i:[A-Z]{1,3}(?:[BCD]C|NPA))$"  # the initials of a planning authority
    rf"|^(?:{COMMON_HONORIFIC}\.?|\w\.) ",  # an applicant or a correspondent
    regex.I,
)
_NUMBERED_TREE = regex.compile(r" T\.?1\b")
_BEFORE_SITE = regex.compile(r" (?:at|(?:at|on|for) (?:the )?)$", regex.IGNORECASE)
_VAGUE_PROPOSALS = ("proposed", "fell", "consent")  # alone, they do not say what the works are
_TRIM = " ,;:.–—-"
MAX_SITE_CHARS = 120  # of an address that follows a proposal with no word between them
MAX_PROPOSAL_PARTS = 12  # between dashes; more are a list, and would be slow to join
MAX_NAME_WORDS = 8  # of a site that is only a name, with no word that marks an address


class Subject(NamedTuple):
    """Where an application is, and what it is for."""

    site: str | None = None
    proposal: str | None = None


@lru_cache(maxsize=2048)
def address_score(text: str) -> int:
    """How many features of an address a text has: its first words, a postcode, words such as "Road"."""
    score = min(len(_PLACE_WORD.findall(text)), 2)
    if _STARTS_SITE.match(text):
        score += 2
    if _POSTCODE.search(text):
        score += 2
    return score


def is_address(text: str) -> bool:
    """Whether a text is an address wherever it is printed, unlike "8 Week Date" or "Castle Hill"."""
    if _STARTS_LOCATION.match(text) or _POSTCODE.search(text):
        return True
    if _STREET_IN_ADDRESS.search(text) and _is_capitalised(text):
        return True
    return _PLACE_WORD.search(text) is not None and ("," in text or starts_site(text))


def is_full_address(text: str) -> bool:
    """Whether an address has several parts or a postcode: "4 Mill Lane, Overton", but not "4 Mill Lane"."""
    return "," in text or _POSTCODE.search(text) is not None


def names_street(text: str) -> bool:
    """Whether a text has a word such as "Road", which seldom means anything else."""
    return _STREET.search(text) is not None


def names_structure(text: str) -> bool:
    """Whether capitalised words can be what is to be built, if the site is printed elsewhere: "Tennis Court"."""
    rest = _STRUCTURE.sub("", text)
    return rest != text and not text.startswith("The ") and not address_score(rest)


def mentions_works(text: str) -> bool:
    """Whether a text has a word for works, or for something that may be built."""
    return names_building_works(text) or bool(_MENTIONS_WORKS.search(text) or _STRUCTURE.search(text))


def ends_with_works(text: str) -> bool:
    """Whether a phrase ends with something to be built: "slurry store", but not "caravan complaint"."""
    return any(works.end() == len(text) for words in (_MENTIONS_WORKS, _STRUCTURE) for works in words.finditer(text))


def starts_site(text: str) -> bool:
    """Whether a text begins as an address does: with a house number, or with words such as "Land at"."""
    return _STARTS_SITE.match(text) is not None


def starts_proposal(text: str) -> bool:
    """Whether a text begins as a description of development or of a licence does."""
    return _STARTS_PROPOSAL.match(text) is not None


def describes_building_works(text: str) -> bool:
    """Whether a phrase is a description of building works, and does not only mention some."""
    return starts_building_works(text) or (starts_proposal(text) and names_building_works(text))


def clean(text: str) -> str | None:
    """A site or proposal without notes such as "(Castle Ward)" and without surrounding punctuation."""
    return _ASIDE.sub("", text).strip(_TRIM) or None


@lru_cache(maxsize=512)  # a line is read to cut its list, and again for its fields
def split_subject(text: str, *, named: bool = False) -> Subject:
    """Split a heading, without its reference, into site and proposal.

    Args:
        text: "4 Mill Lane - Rear extension", "Erection of a barn at Hill Farm".
        named: Whether the text followed a reference, so that a plain name ("Fernlea, Overton") is the site.
    """
    if (tree := _NUMBERED_TREE.search(text)) and (above := _split_heading(text[: tree.start()], named=False)).site:
        return Subject(above.site, above.proposal or clean(text[tree.start() :]))  # its dashes divide only the works
    subject = _split_heading(text, named=named)
    if tree and subject.site and address_score(subject.site) and not text[: tree.start()].strip(_TRIM):
        return Subject(subject.site, clean(_BEFORE_SITE.sub("", text.partition(subject.site)[0])))
    if named and subject == Subject() and text.lstrip(_TRIM).startswith(("for the ", "for a ", "for an ")):
        return Subject(None, clean(text.partition("for ")[2]))  # "Application 31/0412/F for a manege"
    if subject.site is None and _APPLICANT_BEFORE_SITE.search(text):  # "Porch for Ms Roe at 4 Mill Lane"
        without_name = _split_heading(_APPLICANT_BEFORE_SITE.sub("", text), named=named)
        if is_address(without_name.site or ""):  # and not the applicant's firm
            return without_name
    return subject


def _split_heading(text: str, *, named: bool) -> Subject:
    sites, proposals, others = _classify_segments(text)
    site = _best_site(sites, may_be_name=named or bool(proposals))
    # "Full application" is the type of the application, and does not describe the works.
    described = [wording for wording in proposals if not wording.lower().endswith("application")] or proposals
    if site is None and any(map(starts_proposal, described[1:])) and _NAMED_HOMES.fullmatch(described[0]):
        site = described.pop(0)  # "3 Council Houses - Rear extension"
    if named and site and not names_structure(site):
        others += filter(names_structure, sites[sites.index(site) + 1 :])  # before the address, it names the house
    if (
        others
        and site
        and (named or address_score(site))
        and all(description.lower() in _VAGUE_PROPOSALS for description in described)
    ):
        described = others[:1]  # works in unusual words, beside their site
    descriptions = _whole_descriptions(described, text)
    parts = [*described, *others]
    if len(parts) <= MAX_PROPOSAL_PARTS:
        descriptions = [_with_details(works, text, [*parts, *descriptions]) for works in descriptions]
    return Subject(site, max(descriptions, key=_rank_as_proposal, default=None))


def _classify_segments(text: str) -> tuple[list[str], list[str], list[str]]:
    """The parts of a heading that are sites, those that are proposals, and the others that may describe works."""
    sites: list[str] = []
    others: list[str] = []
    proposals: list[str] = []
    for segment in filter(None, map(clean, _SEPARATOR.split(_without_last_bracket(_ASIDE.sub("", text))))):
        site, proposal = _split_segment(segment)
        site = clean(_NOTE_BESIDE_SITE.sub("", site or ""))
        if site:
            sites.append(site)
        if proposal:
            proposals.append(proposal)
        if not (site or proposal) and _may_be_works(segment):
            others.append(segment)
    return sites, proposals, others


def _best_site(sites: list[str], *, may_be_name: bool) -> str | None:
    """The site that is most like an address or, if none is like one, the longest plain name: "Fernlea, Overton"."""
    best = max(sites, key=lambda site: (address_score(site), is_address(site)), default=None)
    if best is None or address_score(best):
        return best
    if not may_be_name:
        return None
    names = [site for site in sites if len(site.split()) <= MAX_NAME_WORDS and not _NOT_A_SITE.search(site)]
    return max(names, key=len, default=None)


def _without_last_bracket(heading: str) -> str:
    """Put a dash for a bracket that has the only address or the only works: "Fernlea (rear extension)"."""
    match = _LAST_BRACKET.fullmatch(heading)
    if match is None:
        return heading
    outside = match["outside"].strip(_TRIM)
    inside = match["inside"]
    address = _SEPARATOR.split(inside)[-1].strip()
    is_only_address = _is_bare_address(address) and (address == inside or starts_site(address))
    has_address = is_only_address and not (address_score(outside) or _split_heading(outside, named=False).site)
    has_works = describes_building_works(inside) and _is_name(outside) and not starts_proposal(outside)
    return f"{outside} - {inside}" if has_address or has_works else heading


def _whole_descriptions(parts: list[str], heading: str) -> list[str]:
    """Join the works that are consecutive sentences of a heading."""
    return join_consecutive(
        parts,
        lambda first, second: f"{first}. {second}" in heading and not _REPORTS_EVENT.search(f"{first} {second}"),
        lambda first, second: f"{first}. {second}",
    )


def _with_details(works: str, heading: str, parts: list[str]) -> str:
    """Extend works over the `parts` that follow after a dash or a colon: "Variation of condition 2 - new roof"."""
    if " " not in works or works.lower() in ("proposed development", "proposed works"):  # only a label
        return works
    rest = heading.partition(works)[2]
    while gap := _DASH_OR_COLON.match(rest):
        rest = rest[gap.end() :]
        detail = max(filter(rest.startswith, parts), key=len, default=None)
        if detail is None or not _is_detail(detail, works):
            break
        works += gap[0] + detail
        rest = rest.removeprefix(detail)
    return works


def _is_detail(part: str, works: str) -> bool:
    """Whether the part after some works says more about them, and is no remark such as "reply by Friday"."""
    is_progress = part.endswith((" requested", " agreed", " granted"))  # "extension of time requested"
    if is_progress or _REPORTS_EVENT.search(part):
        return False
    if starts_proposal(part):
        return " " in part  # "Outline" alone is the type of the application
    if mentions_works(part):
        return True
    if names_building_works(works):
        return False
    return bool(_NOUN_OF_ACTION.match(part)) or (part.count(" ") > 1 and not _NOTE_ON_CASE.search(part))


def _may_be_works(text: str) -> bool:
    """Whether a part of a heading is in sentence case and reports no event: "works to trees"."""
    return (
        without_brackets(text)[1:].islower()
        and (" " in text or text.islower())
        and not (_REPORTS_EVENT.search(text) or _NOT_A_SITE.search(text))
    )


def _rank_as_proposal(text: str) -> tuple[bool, int]:
    """The longest description is the best, unless it is a remark: "The deed for the homes has been signed"."""
    return _REPORTS_EVENT.search(text) is None, len(text)


def split_description(text: str) -> Subject:
    """Split a description of works before any address at its end. Unlike a heading, it keeps all its sentences."""
    site = split_subject(text).site
    if site == clean(text):  # works in unusual words, which read like the start of the address
        site = _split_before_site(text).site or site
    if site is None or not (address_score(site) or ("," in site and f" at {site}" in text)):
        return Subject(None, clean(text))
    return Subject(site, clean(_BEFORE_SITE.sub("", text.partition(site)[0])))


def _split_segment(text: str) -> Subject:
    """Split a text that has no dash or colon between its site and its proposal; it may be only one of the two."""
    text = text.removeprefix("for ").removeprefix("& ")
    if applied := _AFTER_LEAD_IN.search(text):
        text = text[applied.start() :]
    if not starts_proposal(text):
        split = _PROPOSAL_AFTER_SITE.search(text) or _SENTENCE_AFTER_SITE.search(text)
        if split is not None and _is_name(text[: split.start()]):
            return _split_after_name(text, split)
        works, _, address = text.partition(", ")
        is_works = _is_in_sentence_case(works) and not (address_score(works) or _SITE_AFTER_PROPOSAL.search(text))
        if is_works and address_score(address) > 1 and _is_name(address):
            return Subject(clean(address), works)
        if _is_name(text) and not _has_works_before_site(text):
            return Subject(text)
    if (subject := _split_before_site(text)).site:
        return subject
    names_works = _MENTIONS_WORKS.search(text) and not _COMPANY.search(text)  # not "Quay Homes Ltd"
    return Subject(None, text) if starts_proposal(text) or names_works else Subject()


def _split_after_name(text: str, split: regex.Match[str]) -> Subject:
    """Split a name from the works after it. It is no site if they have their own: "Plans for a barn at Hill Farm"."""
    name = text[: split.start()]
    works = text[split.end() :]
    if not address_score(name):
        own = _split_before_site(works)
        is_lead_in = split[0].lower().startswith(" for ")  # unlike the house in "Fernlea, new gate at Back Lane"
        is_elsewhere = is_lead_in and not _PART_OF_BUILDING.search(works)
        if own.site and (is_elsewhere or is_address(own.site) or _NAMED_PLACE.fullmatch(own.site)):
            return own
    return Subject(clean(name), clean(works))


def _has_works_before_site(text: str) -> bool:
    """Whether a text is like "Hay store and yard at Hill Farm", although its address makes most words capitals."""
    works, *site = _SITE_AFTER_PROPOSAL.split(text, maxsplit=1)
    is_place = address_score(works) > 0 or works.startswith("The ")  # "Barn and yard at", "The old dairy at"
    wording = " ".join(word for word in works.split() if "/" not in word)  # "Amendment to 29/0412/FUL (new door)"
    is_works = _is_in_sentence_case(wording) or _MENTIONS_WORKS.search(works) is not None
    return any(map(is_address, site)) and is_works and not is_place


def _split_before_site(text: str) -> Subject:
    """Split a description of works from the site at its end. The result is empty if there is no site."""
    if text.startswith("(") and text.find(")") == len(text) - 1:
        text = text[1:-1]
    for split in (*_SITE_AFTER_PROPOSAL.finditer(text), *_AFTER_LICENCE.finditer(text)):
        site = text[split.end() :]
        if _closes_bracket(site) or _goes_on_to_address(site):
            continue
        if _is_bare_address(site) or (_is_name(site) and (address_score(site) or len(site.split()) <= MAX_NAME_WORDS)):
            return Subject(clean(site), clean(text[: split.start()]))
    for split in _BEFORE_CAPITALS.finditer(text, max(len(text) - MAX_SITE_CHARS, 0)):
        works, site = text[: split.start()], text[split.end() :]
        if (works.rpartition(" ")[2].istitle() and not address_score(site)) or names_structure(site):
            continue  # its capitals show no name: "Erection of a Garage, Store, Workshop"
        if (starts_proposal(works) or (split[0] == ", " and _MENTIONS_WORKS.search(works))) and _ends_description(site):
            return Subject(clean(site), clean(works))
        if split[0] == ", " and describes_building_works(works) and _NAMED_PLACE.fullmatch(site):
            return Subject(site, clean(works))
    return _split_before_full_address(text)


def _split_before_full_address(text: str) -> Subject:
    """Split works from a house and its street or town: "Erection of a Barn (Class B8), Hill Farm, Overton"."""
    for split in _BEFORE_FULL_ADDRESS.finditer(text, max(len(text) - MAX_SITE_CHARS, 0)):
        works, site = text[: split.start()], text[split.end() :]
        house, _, rest = site.partition(", ")
        if starts_site(site):
            is_place = names_street(house)
        else:
            is_place = bool(rest) and address_score(house) > 0 and not mentions_works(house.lower())
        if is_place and _is_bare_address(site) and starts_proposal(works):
            return Subject(clean(site), clean(works))
    return Subject()


def _goes_on_to_address(text: str) -> bool:
    """Whether a supposed site is more of the works: "3.5m at 4 Mill Lane", "rear of the house at 4 Mill Lane"."""
    before, _, address = text.partition(" at ")
    return before.islower() and not before.startswith(("land", "site", "field")) and is_address(address)


def _ends_description(text: str) -> bool:
    """Whether the last words of a description are its site: an address, a street, or "Land north of Fernlea"."""
    if _STARTS_LOCATION.match(text) or ((", " in text or _STREET.search(text, 1)) and _is_capitalised(text)):
        return _is_name(text) and "/" not in text and not _closes_bracket(text)
    return _is_bare_address(text)


def _is_bare_address(text: str) -> bool:
    """Whether a text is an address with no other words, no number such as "31/0412", and no end of a bracket."""
    if "/" in text or _closes_bracket(text):
        return False
    return _is_capitalised(text) and is_address(text)


def _closes_bracket(text: str) -> bool:
    """Whether a text starts inside a bracket."""
    return text.count(")") > text.count("(")


def continues_address(site: str, line: str) -> bool:
    """Whether a line is the rest of an address: "Lane, Overton" below "Yard at Fernlea, Pound"."""
    if _POSTCODE.search(site) or starts_site(line) or starts_proposal(line) or ":" in line:
        return False
    if _STREET.search(site) and _PLACE_WORD.search(line):  # only a town follows the street, so this is another place
        return False
    return _is_bare_address(line)


def is_address_line(text: str) -> bool:
    """Whether a short line may be a house, a street or a town."""
    if len(text.split()) > MAX_NAME_WORDS or starts_proposal(text) or _NOT_A_SITE.search(text):
        return False
    is_short_name = text.istitle() and _PLACE_WORD.search(text) is not None  # "Old Inn" has no long word
    return _is_name(text) or is_short_name or POSTCODE.fullmatch(text) is not None


def _is_capitalised(text: str) -> bool:
    return not any(word.isalpha() and word.islower() for word in text.split())


def _is_in_sentence_case(text: str) -> bool:
    """Whether a phrase has several words and only one capital, as a description does: "Hay store and stable"."""
    return text.count(" ") > 1 and text[1:].islower()


def _is_name(text: str) -> bool:
    """Whether a text looks like the name of a place: most words are capitalised, and none describes works."""
    if _STARTS_LOCATION.match(text):
        return "permission" not in text.lower()  # which shows that a proposal runs on after the address
    words = [word for word in text.split() if word[0].isalpha() and len(word) > 3]
    capitalised = sum(word[0].isupper() for word in words)
    describes = _MENTIONS_WORKS.search(text) is not None and not (_POSTCODE.search(text) or _STARTS_SITE.match(text))
    return bool(words) and not text[0].islower() and 3 * capitalised >= 2 * len(words) and not describes
