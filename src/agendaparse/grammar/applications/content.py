"""Check that an unlabelled site or proposal holds what its field should, and cut off what does not belong to it."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.references import DISTINCT_TYPES
from agendaparse.grammar.applications.subjects import (
    address_score,
    clean,
    is_address,
    names_street,
    names_structure,
    starts_proposal,
)
from agendaparse.grammar.names.titles import ANY_CLLR, COMMON_HONORIFIC
from agendaparse.grammar.sentences import without_brackets
from agendaparse.grammar.streets import STREET_WORDS
from agendaparse.grammar.text import POSTCODE

_NOTE = regex.compile(  # on the handling of an application, to the end of the text
    rf"""  \([^()]{{1,200}}+\)(*SKIP)(*FAIL)
         | (?: [.,;]\ | \ [-–—]\ | \ (?=(?-i:\p{{Lu}})) )
           (?: deadline | (?:comments?|responses?|observations)\ (?:due|by|to|required) | awaiting | applicant\b(?!['’])
             | (?:\w+\ )?(?:circulated|e-?mailed) | consultation\ (?:ends|expir|date) | clerk\ to\b
             | under\ (?:consultation|consideration)
             | (?:proposed\ (?:by\ )?)?(?<!\d\ ){ANY_CLLR}\b | reasons?$ ) .*""",
    regex.IX,
)
_BEFORE_ADDRESS = regex.compile(
    rf"""^(?: At | {DISTINCT_TYPES} | AGR                         # a type that is printed apart from its number
            | {COMMON_HONORIFIC}\b(?:\.?\ (?:\p{{Lu}}[\p{{L}}'’-]*|&|and)){{1,5}}(?:,|(?=\ \d))  # the applicant
         )\ """,
    regex.VERBOSE,
)
_AFTER_ADDRESS = regex.compile(
    rf"""  {POSTCODE.pattern}\K.+
         | \ \((?:[Rr]etrospective|\p{{Ll}}+ed\ to\ [^()]{{1,40}})\)$   # "(emailed to members)"
         | \ (?i:planning\ appeal|(?:planning\ )?application)$
         | (?<=\b(?i:{regex.any_of(STREET_WORDS)}|farm)\b.{{0,60}},\ \p{{Lu}}\p{{Ll}}{{2,20}})
           \ for\ \p{{Lu}}[^,]{{1,60}}$                                  # "Mill Lane, Overton| for Quay Estates"
         | ,\ {COMMON_HONORIFIC}\b.+""",
    regex.VERBOSE,
)
_NO_ADDRESS = regex.compile(
    r"""
    \b (?: appeal | application (?!\ site) | committee | was | were  # the case: "the appeal was lodged"
         | (?:letter|e-?mail) \ from                                 # its source: "Letter from Quay Ltd"
         | (?:erection|use|construction) \ of                        # the works: "erection of a porch"
       ) \b
    """,
    regex.IX,
)
# A possible address inside a description of works. `_is_place` decides whether it is one.
_ADDRESS_IN_WORKS = regex.compile(
    r"""
    (?: \b(?:at|property\ of)\                    # "New porch at Rose Cottage"
      | (?<=\p{Ll},?\ )(?=\d{1,3}[a-z]?\ )        # "New porch 4 Mill Lane"
      | ,\ (?=(?:\p{Lu}\w++\ ?){2,5}$) )          # "New porch, Rose Cottage", at the end
    (?P<address> [\p{Lu}\d][\w'’-]*+
        (?:,?\ [\p{Lu}\d][\w'’-]*+(?!/)){1,12} )  # a reference is no part of it: not "at Appeal 24/0123"
    """,
    regex.VERBOSE,
)
_ANY_WORKS = regex.compile(  # words that would describe every application
    r"(?:(?:the|various|proposed|planning|full) ){0,3}(?:works?|items|development|proposals?|permission)", regex.I
)
_ITEM_NUMBER = regex.compile(r"^\d{1,2}-[A-Z]\. ")  # "7-B."
_PERSON = regex.compile(rf"\b{COMMON_HONORIFIC}\b")


def checked_site(text: str | None) -> str | None:
    """A site without the names and notes around its address; None if it describes works or reports an event."""
    site = _without_notes(text)
    after = _AFTER_ADDRESS.search(site)
    if after and (_NO_ADDRESS.search(after.group()) or not address_score(after.group())):
        site = site[: after.start()]
    if (before := _BEFORE_ADDRESS.match(site)) and not address_score(before.group()):
        site = site[before.end() :]
    return None if _NO_ADDRESS.search(without_brackets(site)) else clean(site)


def checked_proposal(text: str | None) -> str | None:
    """A proposal without the notes after it; None if it names no works, or is an address with a person's name."""
    proposal = _without_notes(text)
    if _PERSON.search(proposal) and is_address(proposal) and not starts_proposal(proposal):
        return None
    return None if _ANY_WORKS.fullmatch(proposal) else clean(proposal)


def _without_notes(text: str | None) -> str:
    return _NOTE.sub("", _ITEM_NUMBER.sub("", text or ""))


def address_in(works: str) -> str | None:
    """The only address inside a proposal: "Conversion of a barn at Hill Farm to form a house"."""
    matches = _ADDRESS_IN_WORKS.finditer(works)
    found = {match["address"] for match in matches if _is_place(match["address"])}
    return found.pop() if len(found) == 1 else None


def _is_place(text: str) -> bool:
    """Whether capitalised words name a place. After a number they need a street, unlike "2 Holiday Cottages"."""
    if text[0].isdecimal():
        return names_street(text)
    return address_score(text) > 0 and not names_structure(text)
