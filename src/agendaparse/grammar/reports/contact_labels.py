"""The labels before a contact's name, job title, telephone number and e-mail address."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CABINET_MEMBER, RANK
from agendaparse.grammar.names.words import CONTACT_POSTS, SERVICE_POST
from agendaparse.grammar.reports.contacts import EMAIL_LABELS, TELEPHONE_LABELS, find_details
from agendaparse.grammar.reports.labels import label_field

_FILLER = (  # optional words in a label such as "For further enquiries on this agenda contact"
    r"(?:please|for|to|from|of|on|about|further|more|any|all|general|information|details|enquir(?:y|ies)|quer(?:y|ies)"
    r"|the|this|your|agenda|meeting|committee|lead|report|officers?|person|name|contact)"
)
_SERVICE = r"(?:parish|town|committee|democratic|governance|member|support|services|scrutiny|proper|chief)"
KINDS: dict[str, str] = {
    "name": rf"""
          (?:{_FILLER}\s+){{0,7}} (?:contacts?|ask\s+for|reply\s+to|enquiries|queries\s+to|further\s+information)
          (?:\s+{_FILLER}){{0,5}}                                                          # For details please contact
        | (?:officer\s+)?name | report(?:\s+author|ing\s+officer) | (?:swyddog\s+)?cyswllt | gofynnwch\s+am
    """,
    "role": rf"""
          (?: (?:(?:{RANK}|parish|town|committee)\s+){{0,3}} (?:clerk|clerc)                        # Town Clerk
            | (?:{_SERVICE}\s+){{1,4}} (?:officer|administrator|co-?ordinator|manager|executive) )   # Scrutiny Officer
          (?: \s+to\s+the\s+(?:\p{{L}}+\s+)?council                                          # ... to the Council
            | \s*(?:/|&|and)\s*(?:rfo|responsible\s+financial\s+officer) )?                # ... and RFO
        | (?:democratic|committee)\s+services | swyddog\s+pwyllgor
    """,
    "telephone": regex.any_of(TELEPHONE_LABELS),
    "email": regex.any_of(EMAIL_LABELS),
    "other": r"""
          date | dyddiad | time | amser | venue | location | lleoliad | place | address
        | web(?:site)? | fax | minicom | textphone | dx | (?:(?:our|your|my)\s+)?ref
    """,
}
"""The verbose pattern for the labels of each kind of field."""

_ANY = "|".join(KINDS.values())
_PATTERN_OF_KIND = {kind: regex.compile(pattern, regex.IGNORECASE | regex.VERBOSE) for kind, pattern in KINDS.items()}
_SUFFIX = r"(?:\s+(?:no|number|address|is|on))?"
_LABEL = rf"(?:please\s+)?(?P<label>(?:{_ANY})(?:\s*/\s*(?:{_ANY}))?){_SUFFIX}"
# A label anywhere in a line, with its punctuation: "Contact Officer:", "Tel. 01632", but not the end of "Hotel:".
LABEL = regex.compile(
    rf"(?<![\p{{L}}\-@.]){_LABEL}(?:\s+details)?\s*(?:\.?\s*[:;]|\.(?=\s)|\s[-–]\s)\s*[-–]?\s*", regex.IX
)
LABEL_ALONE = regex.compile(rf"{_LABEL}\s*\.?\s*(?:[:;][-–—]*)?", regex.IX)
TRAILING_LABEL = regex.compile(
    rf"""
    (?: \b(?:please\s+)?(?:{KINDS["telephone"]}|{KINDS["email"]}){_SUFFIX}     # Telephone number
      | (?<!\S)[tem]:                                                        # T:
    ) [\s.:]*(?=;|$)
    """,
    regex.IX,
)
JOB_LABEL = regex.compile(r"(?<!\S)(?:(?:Job|Post) [Tt]itle|Post|Position|Designation|Title) ?: ?")
BEFORE_NAME = regex.compile(
    r"""
    \b(?: (?:person\s+to\s+contact|author\s+of)\b[^.:]{0,80}?\bis           # The person to contact about it is
        | contact(?:\s+is)? | please\s+(?:call|(?:tele)?phone)
        | advise | notify | inform | ask\s+for | speak\s+(?:to|with)
        | (?:written|prepared|produced|compiled|dealt\s+with)\s+by
        | (?:obtained|had)\s+from                                           # Details can be obtained from
        | (?:enquir\p{L}+|quer\p{L}+|questions?|requests?)\b[^.:]{0,60}?\bto  # Enquiries about it to
    )\s*:?(?:\s+|$)(?:the\s+)?(?=(?-i:\p{Lu})|$)
    """,
    regex.IX,
)
CONTACTS_LABEL = regex.compile(
    rf"""(?ix)
    (?: (?:report|lead|corporate|relevant|contact|responsible|strategic|executive|service|key|other|and|&|/) \s* )*
    (?:authors?|contacts?|{SERVICE_POST}s?|details) \s* (?:\(s\))? \s* :?     # "Lead officer(s):"
    """
)
"""A label above contacts: "Report author:"."""

CONTACT_SENTENCE = regex.compile(
    r"""(?isx)
    (?: (?:this|the) \s+ report \s+ (?:was|has\s+been) \s+ (?:written|prepared|produced|compiled) \s+ by
      | further \s+ (?:information|details) \s+ (?:can|may) \s+ be \s+ (?:obtained|had) \s+ from
      | for \s+ (?:further|more) \s+ (?:information|details) [^.:@]{0,60} contact     # "For more details, contact"
    ) \s* :? \s+ \p{Lu}"""
)
"""A sentence that names the contact for a report: "This report was written by Jo Reed, who can be ..."."""

_TEAM = regex.compile(
    r"""
    (?: \p{Lu}[\p{L}&'’\-]* | and | & | of | the | for )
    (?: \s+ (?: \p{Lu}[\p{L}&'’\-]* | and | & | of | the | for ) ){0,6}  # "Office of the Town Clerk"
    """,
    regex.VERBOSE,
)
_TEAM_WORDS = regex.compile(
    r"""
    \b (?: services? | team | support | office | section  # "Democratic Services"
         | department | unit | desk | administration      # "Help Desk"
       ) \b
    """,
    regex.IX,
)
_MAX_TEAM_CHARS = 60
_OTHER_PEOPLE = regex.compile(
    rf"""
    (?:financ\w+|legal)\s+(?:implications?\s+author|officer\s*:|comments?\s+by)     # Legal Implications Author
    | comments\s+(?:for|of|from|on\s+behalf)\s                                    # Comments for ... prepared by
    | other\s+(?:colleagues|officers)\s | member\s+contacts?\s*:                    # Other colleagues who ...
    | (?:{CABINET_MEMBER}|(?:local|ward)\s+member)s?(?:\(s\))?\s*:$     # Cabinet Member:
    | (?:consultees?|reporting\s+to|contributors?|approved(?:\s+by)?|cleared\s+by|sign(?:ed)?[\s-]*off)\s*(?::|$)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_LABEL_WORD = regex.compile(
    rf"\b(?:{KINDS['telephone']}|{KINDS['email']}|please|call|switchboard|helpline|text|minicom|p\.?o\.?\sbox)\b",
    regex.IX,
)
_SLASH = regex.compile(r"\s*/\s*")


def is_contact_line(text: str) -> bool:
    """Whether a line starts with a contact's label or holds nothing but a number or an address."""
    if _leading_label_kind(text) not in (None, "other"):
        return True
    found = find_details(text)
    return bool(found) and sum(len(detail.value) for detail in found) * 2 > len(text)


def is_field_label(text: str) -> bool:
    """Whether a text is a label even without a colon: "Ask for", "Our ref". A job title may be a value."""
    match = LABEL_ALONE.fullmatch(text)
    return match is not None and kind_of_label(match["label"]) != "role" and text.lower() != "name"


def officer_label_end(text: str) -> int:
    """The offset after a leading label for an officer that `LABEL` does not match; 0 if there is none.

    The label is a report's field for its contact or author, or it contains a post, as in "Project Manager: Ann Ash".
    """
    label, colon, value = text.partition(":")
    if not value or len(label) > _MAX_TEAM_CHARS or LABEL.search(label + colon) or names_other_people(text):
        return 0
    is_officer = label_field(label) in ("contact", "report_author") or bool({*CONTACT_POSTS} & {*label.lower().split()})
    return len(label) + 1 if is_officer else 0


def has_label_word(text: str) -> bool:
    """Whether words that are capitalised like a name say how to reach somebody: "Main Switchboard"."""
    return _LABEL_WORD.search(text) is not None


def names_contact(text: str) -> bool:
    """Whether a line starts with the label before a contact's name."""
    return _leading_label_kind(text) == "name"


def _leading_label_kind(text: str) -> str | None:
    match = LABEL.match(text) or LABEL_ALONE.fullmatch(text)
    return kind_of_label(match["label"]) if match is not None else None


def names_other_people(text: str) -> bool:
    """Whether a line starts with the label of people who are not contacts, such as the report's legal adviser."""
    return _OTHER_PEOPLE.match(text) is not None


def kind_of_label(label: str) -> str:
    """The kind of field after a label: "name", "role", "telephone", "email" or "other"."""
    for part in (label, *_SLASH.split(label)):
        for kind, pattern in _PATTERN_OF_KIND.items():
            if pattern.fullmatch(part):
                return kind
    return "role" if label.lower().endswith(CONTACT_POSTS) else "other"


def is_team(text: str) -> bool:
    """Whether a short text is the name of a team ("Democratic Services"), and not a job title."""
    if len(text) > _MAX_TEAM_CHARS or text.lower().endswith(CONTACT_POSTS):
        return False
    return _TEAM.fullmatch(text) is not None and _TEAM_WORDS.search(text) is not None
