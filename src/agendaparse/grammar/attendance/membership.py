"""The labels of a membership list: its heading, its sections, parties, and an office shared by all names."""

from functools import lru_cache
from itertools import islice
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.kinds import MemberRole
from agendaparse.grammar.label_ends import LABEL_END, LABEL_MARK
from agendaparse.grammar.meetings.nouns import COMMITTEE, DECIDING_NOUN, MEETING_NOUN
from agendaparse.grammar.names.person import CHAIR_ROLES, EX_OFFICIO, name_shaped, parse_role, singular_office
from agendaparse.grammar.names.titles import ANY_CLLR, CHAIR, CLLRS, VICE
from agendaparse.grammar.names.words import PARTIES, PLURAL_TITLE_WORDS
from agendaparse.grammar.sentences import without_brackets
from agendaparse.grammar.text import fold

type SectionRole = MemberRole | Literal["advising"]
"""The role of everyone in a section. Advisers are listed with the members but are not members."""

_SECTION = regex.compile(
    rf"""(?ix)
      (?P<substitute> (?:(?:named|nominated|standing)\s+)?
                      (?: (?:substitute|reserve|deputy)\s+members? | substitutes? | reserves? | deputies )
                    | alternat(?:e|ive)s? (?:\s+members?)? | eilyddion )
    | (?P<co_opted> (?:(?:non[\s-]?)?voting\s+)? co-?\s?opted                        # "Voting Co-opted Members"
                    (?: \s+ (?:\p{{L}}+\s+){{0,2}} (?:members?|representatives?) )?
                  | (?:independent\s+)? co-?\s?optees?
                  | representatives?\s+of\s [^:,]{{3,60}} (?=:)                      # "Representatives of the Unions:"
                  | (?:church|parent\s+governor|parent|diocesan|independent|lay)     # "Lay Members"
                    \s+ (?:representatives?|members?|persons?) )
    | (?P<advising> (?:(?:technical|professional|independent|legal|investment)\s+)* advis[eo]rs?
                  | (?:(?:also|others|officers|officials)\s+)? in\s+attendance
                  | (?:also|others|officers|officials) \s+ (?:invited|present|attending) | guest\s+speakers?
                  | observers? | officers?
                  | (?:visiting|guest) \s+ (?:members?|{ANY_CLLR}) )
    | (?P<ex_officio> {EX_OFFICIO} (?:\s+(?:non[\s-]?)?voting)? (?:\s+members?)? )
    | (?P<member> (?: (?:non-?\s?)?voting\s+ | elected\s+ | committee\s+ )? members? | {CLLRS}\.? )
    """
)
_ROLES: tuple[SectionRole, ...] = ("substitute", "co_opted", "advising", "ex_officio", "member")
_LABEL_END = regex.compile(LABEL_END)
_SECTION_END = regex.compile(rf"\s*(?:\([^)]{{1,40}}\))?\s*(?:{LABEL_MARK}+\s*|$)")
_COMMA_BEFORE_NAMES = regex.compile(rf",\s(?={ANY_CLLR}\b)")  # "Reserves, Cllrs Ash and Elm"
_LATER_SUBSTITUTES = regex.compile(
    rf"""[;.]\s (?P<list> (?:Reserve|Substitute) (?:\s[Mm]ember)? s [:,]\s .+ )         # "; Reserves: Cllr Fir"
       | \s\( (?P<list> (?:Reserve|Substitute) s [:,]\s {CLLRS} [^()]+ ) \)\.?$    # "(Reserves: Cllrs Fir and Yew)"
    """,
    regex.VERBOSE,
)
_PARTY_HEADING = regex.compile(
    rf"""
    (?P<party> \p{{Lu}} [\p{{L}}&'’ \-/]{{1,40}}? )
    (?: \s+ (?i:group|party|members|{CLLRS}) )?           # "Green Group"
    (?: \s* [-–] \s* \d{{1,3}} \s+ (?i:members) )?        # "Labour - 4 members"
    \s* (?: \( (?P<count>\d{{1,3}}) \) \s* (?P<colon>:?)  # "Independent (2):"
          | (?P<colon>:) | $ ) \s*
    """,
    regex.VERBOSE,
)
_MEMBERSHIP = regex.compile(r"\s*(?:the\s+)?membership", regex.IGNORECASE)
COUNCILLOR = regex.compile(rf"\b{ANY_CLLR}\b", regex.IGNORECASE)


_HEADING = regex.compile(
    rf"""(?x)
    (?: (?: section | part ) \s \w{{1,2}} \s? [:.–-] \s )? (?: list \s of \s )?  # "Section 1: List of Members"
    (?: (?: \p{{L}}+ [\s,&-]+ ){{0,8}}? {DECIDING_NOUN} \s+ member (?: ship | s )   # "Planning Committee Members"
      | member (?: s | ship )? \s+ (?: list | summoned )
      | (?: {CLLRS} | members ) \s+ on \s+ (?: the | this ) \s+ {DECIDING_NOUN}
      | (?: trustees | governors ) (?= : | $ )
      | {DECIDING_NOUN} (?= : \s* {ANY_CLLR} \b [^:]* (?: , | \s and \s ) )   # "Panel: Cllrs Ash, Elm and Fir"
      | (?: {CLLRS} | members ) \s+ (?: and | & ) \s+ (?: wards | divisions | portfolios )
      | (?: current\s+ )? membership (?: \s+ (?: of | for ) \s+ [^:(]{{3,90}} )?
      | voting\s+members
      | (?: the\s+ )? members (?: \s+ of \s+ (?: the\s+ )? (?! (?: the\s+ )? (?: public | press ) ) [^:(.]{{3,80}} )?
      | the \s+ (?: attendance | presence ) \s+ of \s+ the \s+ following \b [^:]{{0,90}}
      | (?: the\s+ )? {MEETING_NOUN} \s+ (?: comprises | consists\s+of )
      | aelodaeth | aelodau
      | (?P<addressed> (?: to | circulation | distribution )        # "To: All Members of the Cabinet"
          (?: \s* :? \s* (?: (?: the | all | chair\p{{L}}* | and ) \s+ )*
              (?: members \b [^:(]{{0,90}} | {CLLRS} (?= \P{{L}}*$ | \s+ (?: of | on ) \b ) [^:(]{{0,90}} ) )? )
    )
    (?: \s+ \d{{4}} [\d/-]* )?                                       # "Membership 2030/31"
    (?: \s* \( [^()]{{1,40}} \) ){{0,2}} \s* (?P<colon> {LABEL_MARK}* ) \s*
    (?: \(? (?: \d+\W+ )? quorum \W+ \d+ \)? \s* )?
    """,
    regex.IGNORECASE,
)
_LABEL_WORD = regex.compile(
    rf"""(?x)
      (?P<substitute> substitutes? | subs | reserves? | deputies | alternat(?:e|ive)s? | preferred | eilyddion )
    | (?P<co_opted> co-?opt(?:ed|ees?) | cyfetholedig | added | external | lay )
    | (?P<advising> advis[eo]rs? | observers? | invitees? | invited | invitation | information | officers
                  | officials | guests | visitors | presenters | speakers | witnesses
                  | (?P<post> clerk | secretariat ) )
    | members? | membership | {ANY_CLLR} | representatives? | persons? | aelodau
    | non | (?:non-)?voting | (?:non-)?statutory | named | standing | appointed | independent | education | rights
    | {MEETING_NOUN} | district | borough | parish | by | the | and | of
    | with | without | designated | approved | nominated | pool | following | for | this | are | to | attend | other
    """,
    regex.IGNORECASE,
)
_GROUP_HEADING = regex.compile(
    r"""(?x)
    (?P<party>
      (?P<side> (?: the\s+ )? (?: administration | opposition | (?: majority | minority ) (?: \s+party )? ) )
      | \p{Lu} [\p{L}&'’ /-]{2,40} (?= \s+ group \s* (?: \(\d | : ) ) )
    (?: \s+ (?: group | members ) )? \s* (?: \(\d{1,2}\) \s* )? (?: : \s* | $ )
    """,
    regex.IGNORECASE,
)
_GROUP_SUBSTITUTES = regex.compile(
    r"""
    (?P<group> (?:\p{Lu}\p{L}++\s){1,3} )
    (?i: substitutes                                            # "Labour Substitutes:"
       | (?:substitute|reserve) \s (?:members|representatives)  # "Green Group reserve members:"
    ) : \s*
    """,
    regex.VERBOSE,
)
_OTHER_COUNCILS = regex.compile(r"council|district|borough", regex.IGNORECASE)
_CHAIR_ALONE = regex.compile(rf"{CHAIR}|{VICE}(?:{CHAIR}s?|chairmen)", regex.IGNORECASE)
_CHAIR_FIRST = regex.compile(rf"(?:\p{{Lu}}\S*\s+){{0,4}}(?:\(|[-–]\s)?(?i:{CHAIR})\b")  # "Ann Ash (Chair), Bo Elm"
_OWN_BODY = regex.compile(rf"^{COMMITTEE}\s", regex.IGNORECASE)  # "Committee Vice-Chair:"
_WORDS = regex.compile(r"\p{L}[\p{L}-]*")
_VERB = regex.compile(r"\b(?:is|are|will|may|must|should|can|who)\b", regex.IGNORECASE)
_NAME_AND_ROLE = regex.compile(r"(?i)^name:\s([^:,;]{3,60})[,;]?\srole:\s([^:,;]{3,40})$")
_CHAIR_BEFORE_VICE = regex.compile(rf"(?i)^({CHAIR}:\s[^:,;]{{3,60}}?)\s(?={VICE}{CHAIR}:)")
MAX_LABEL_CHARS = 80


class MembershipLabel(NamedTuple):
    """A label in a membership list.

    Attributes:
        role: The role of the people under it; None if it names only a party or an office.
        rest: The text after the label on the same line.
        is_heading: Whether it can head the whole list.
        names_follow: False for "To:", which may be followed by an address instead.
        is_plural: Whether it names a role that several people hold: "Vice-Chairs".
        is_post: Whether it names the one official who serves the body: "Committee Clerk".
    """

    role: SectionRole | None
    rest: str
    party: str | None = None
    office: str | None = None
    is_heading: bool = False
    names_follow: bool = True
    is_plural: bool = False
    is_post: bool = False

    @property
    def starts_list(self) -> bool:
        """Whether a list can begin with this label."""
        return self.is_heading or self.party is not None or self.role in CHAIR_ROLES


@lru_cache(maxsize=256)  # the split, the rows and the checks test the same lines
def read_list_label(text: str) -> MembershipLabel | None:
    """Read the label that a line of a membership list consists of or starts with."""
    for version in filter(None, (text, second_language(text))):
        if (
            label := _heading_label(version)
            or _party_label(version)
            or _section_label(version)
            or _label_by_words(version)
            or _group_substitutes_label(version)
        ):
            return label
    return None


def _heading_label(text: str) -> MembershipLabel | None:
    match = _HEADING.match(text)
    if match is None:
        return None
    words = match.group()
    rest = text[match.end() :].strip()
    runs_into_names = words.endswith(" ") and not match["addressed"] and _CHAIR_FIRST.match(rest)
    if not match["colon"] and (_VERB.search(words) or (rest and not runs_into_names)):
        return None
    if COUNCILLOR.fullmatch(rest.strip(" :")):  # "Members of the Committee - Councillors"
        words = text
        rest = ""
    by_words = _label_by_words(words)  # "Substitute Committee Members"
    if by_words is not None and by_words.role != "member":
        return by_words._replace(rest=rest)
    return MembershipLabel(
        "member", rest, office=office_in(words), is_heading=True, names_follow=not match["addressed"]
    )


def _party_label(text: str) -> MembershipLabel | None:
    if read_section(text) is not None:  # "Church Representatives (3):" has the form of a party
        return None
    if (party := party_heading(text)) is not None:
        return MembershipLabel(None, party[1], party[0], office_in(text.removesuffix(party[1])))
    group = _GROUP_HEADING.match(text)
    if group is None:
        return None
    return MembershipLabel(None, text[group.end() :], None if group["side"] else group["party"])


def _section_label(text: str) -> MembershipLabel | None:
    section = read_section(f"{text}:" if _CHAIR_ALONE.fullmatch(text) else text)
    if section is None:
        return None
    role, words, rest = section
    if COUNCILLOR.fullmatch(words.rstrip(".")):  # the office alone also appears under "Substitutes"
        return MembershipLabel(None, rest, office=office_in(words), is_heading=True)
    return MembershipLabel(role, rest, office=office_in(words), is_plural=words.lower().endswith(("s", "men")))


def _group_substitutes_label(text: str) -> MembershipLabel | None:
    """The label of one group's substitutes: "Labour substitute members:"."""
    match = _GROUP_SUBSTITUTES.match(text) if ":" in text else None
    if match is None:
        return None
    party = party_heading(match["group"].strip())
    return MembershipLabel("substitute", text[match.end() :], party[0] if party else None)


def _label_by_words(text: str) -> MembershipLabel | None:
    """A label made only of the usual words, in any order: "Co-optees/Non Voting Members"."""
    head, _, rest = text.partition(":")
    words = _WORDS.findall(without_brackets(head)) if len(head) <= MAX_LABEL_CHARS else []
    matches = [match for word in words if (match := _LABEL_WORD.fullmatch(word))]
    if not words or len(matches) < len(words):
        return None
    for role in ("substitute", "co_opted", "advising"):
        if any(match[role] for match in matches):
            is_post = any(match["post"] for match in matches)
            return MembershipLabel(role, rest.strip(" -–"), office=office_in(head), is_post=is_post)
    if "other" in map(fold, words):  # "Other Members": of the committee, or of the council
        return None
    if fold(words[-1]) == "representatives" and _OTHER_COUNCILS.search(head) is None:
        return MembershipLabel("co_opted", rest.strip(" -–"))
    if fold(words[-1]) in ("members", "membership", "representatives", *PLURAL_TITLE_WORDS):
        return MembershipLabel("member", rest.strip(" -–"), office=office_in(head))
    return None


def fields_as_entries(text: str) -> str:
    """A line of two fields as a list would print it: "Name: Ann Ash, Role: Chair", "Chair: Ash Vice-Chair: Elm"."""
    if text.count(":") != 2:
        return text
    return _CHAIR_BEFORE_VICE.sub(r"\1; ", _NAME_AND_ROLE.sub(r"\1 (\2)", text))


def split_before_substitutes(text: str) -> list[str]:
    """A line of members and the substitutes who follow on it: "Cllrs Ash and Elm; Reserves: Cllr Fir"."""
    match = _LATER_SUBSTITUTES.search(text) if "Reserve" in text or "Substitute" in text else None
    return [text[: match.start()], match["list"]] if match else [text]


def is_party(text: str) -> bool:
    """Whether a text is the name of a political party."""
    return fold(text) in PARTIES


def read_section(text: str) -> tuple[SectionRole, str, str] | None:
    """Read the section label at the start of a line: its role, its words, and the text after it."""
    for mark in islice(_LABEL_END.finditer(text), 2):  # the first may be in "Vice - Chair:"
        label, rest = text[: mark.start()], text[mark.end() :].strip()
        chair = parse_role(_OWN_BODY.sub("", label))
        if chair in CHAIR_ROLES and (":" in mark[0] or _names_holder(rest)):
            return chair, label, rest
    for version in (text, second_language(text)):
        section = _SECTION.match(version)
        end = _SECTION_END.match(version, section.end()) if section is not None else None
        if section is not None and section["substitute"]:
            end = end or _COMMA_BEFORE_NAMES.match(version, section.end())
        if section is not None and end is not None:
            role = next(role for role in _ROLES if section[role])
            return role, section.group(), version[end.end() :].strip()
    return None


def _names_holder(text: str) -> bool:
    """Whether the words after "Chair -" name who holds the post, and do not go on to list the other members."""
    name = without_brackets(text).strip()
    if "," in name or ";" in name:
        return False
    return COUNCILLOR.match(name) is not None or name_shaped(name)


def second_language(text: str) -> str:
    """The second half of a short bilingual label ("Aelodau / Members"); empty if there is none."""
    _, slash, second = text.partition(" / ")
    return second if slash and len(text) < MAX_LABEL_CHARS and " / " not in second else ""


def office_in(text: str) -> str | None:
    """The office a heading gives to everyone under it ("Councillors:")."""
    match = COUNCILLOR.search(text)
    return singular_office(match.group()) if match is not None and not _MEMBERSHIP.match(text) else None


def party_heading(text: str) -> tuple[str, str] | None:
    """A party that heads a list ("Conservative (10):", "Labour Group"), and the text after it."""
    if any(fold(part) in PARTIES for part in text.split(" / ")):
        return text.strip(), ""
    match = _PARTY_HEADING.match(text)
    if match is None:
        return None
    name = match["party"].strip()
    rest = text[match.end() :].strip()
    if rest and not match["colon"]:
        return None
    known = fold(name) in PARTIES
    if not known and not (match["count"] and match["colon"]):
        return None
    return name, rest
