"""What a declaration prints about an interest: its class, the business it concerns, and whether the member left."""

from collections.abc import Sequence
from typing import Literal, NamedTuple, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.attendance.kinds import InterestKind
from agendaparse.grammar.debates.votes import NUMBER_WORDS
from agendaparse.grammar.names.titles import ANY_CLLR

MAX_CLAUSE_CHARS = 160  # searched before a word for a denial or a condition

_RESPECTIVELY = regex.compile(r"(?:\d[a-z]?|interests?),?\srespectively")  # not "as chair and treasurer respectively"
_TWO_CLASSES = regex.compile(r"(?i)(?:al|ary|able|interest)\sand\s(?!prejudicial)")  # "a personal and a pecuniary"
_CLASS = regex.compile(
    r"""(?ix) \m (?:
      (?P<non_pecuniary> non\W{0,3} (?:disclos\w+\s)? (?:pecuniary|financial) | (?-i:NPIs?) )
    | (?P<non_registrable> non\W{0,3} registe?rable | (?-i:NRIs?) )
    | non\W{0,3} (?:prejudicial|disclos\w+)                                    # it says only what the class is not
    | (?P<pecuniary> pecuniary | financial | (?-i:DPIs?) | (?<=(?:uddiant|iddordeb)\s)ariannol )
    | (?P<prejudicial> prejudicial | rh?agfarn\w* )
    | (?P<registrable> registe?rable | (?-i:ORIs?) )
    | (?P<personal> personal | (?<=(?:uddia|iddordeb|ysylltiad)\w{0,4}\s)[pb]ersonol )
    | (?P<other> other | significant | affected | ordinary | (?-i:OSIs?) )
    ) \b"""
)
_AFTER_CLASS = regex.compile(
    r"""(?ix) (?<= (?-i:\p{Lu}Is?) | ol | agfarn\w{0,6} )                      # "DPI"; in Welsh it follows the noun
    | (?: \W{1,4} (?: and | or | but | not | non | an? | \w{1,12}(?:al|ary|able|ant) ) ){0,6}
      \W{1,4} (?: interests? | conflict | declaration ) \b                     # "personal and prejudicial interest"
    | (?<! (?-i:other|significant|affected|ordinary) )
      \s? (?: $ | [-–—,;:.()/&] | (?:and|but|as|in|only|non) \b )              # "Item 5 - Personal - trustee"
    """
)
_STRICTEST_FIRST = ("pecuniary", "prejudicial", "non_registrable", "registrable", "non_pecuniary", "personal", "other")
_CLASS_DENIED = regex.compile(
    r"""(?irx) (?: \b (?: not | no(?![.\s]*\d) | none | nor | neither | if | whether | any | than
                       | denied | (?:declin|refus)\w+\sto ) | n['’]t ) \b
    (?: (?! \b (?:but|however|declared|only) \b ) [^,;.()–] | (?<=al|ary), )*   # "did not amount to a"
    | \b interest \b .* \b (?:his|her) \s \w+ \s ha[ds] \s an? \s              # somebody else's
    """
)

_PLACE = r"(?:the\s)? (?:\w+\s)? (?:room|meeting|chamber|hall|table)"
_MOVEMENT = regex.compile(
    rf"""(?ix) \b (?:
      (?P<left>
        (?: left | leav(?:e|es|ing) | withdr[ae]w(?:s|ing)? ) \b
        (?= \s? (?:$|[-–,;.)]) | \s (?: {_PLACE} | for | during | before | prior | while | whilst | when | at | if | and
                                    | after
                                    | from\s(?:{_PLACE}|(?:\w+\s){{0,2}}(?:item|consideration|discussion)) ) \b )
      | (?: vacat\w+ | exit\w* | (?:retir\w+|withdrawn|\w+sel(?:f|ves)) \s from | step\w*\sout\sof ) \s {_PLACE}
      | absent\w* \s \w+sel(?:f|ves) | g?adael | g?adawodd | g?adawsant
      | (?P<away> absent | (?:not|\w+n['’]t) \s (?:be\s)? (?:present|in\s{_PLACE}) | out\sof\s{_PLACE} )
        (?= \s (?:(?:in|from)\s{_PLACE}\s)? (?:for|during|while|whilst|when) \b ) )
    | (?P<unclear> le(?:ft|aving) | withdr(?:ew|awing) | (?:retir|depart)(?:ed|ing) | (?:went|stepped)\sout\w* ) \b
    | (?: remain | stay ) (?:s|ed|ing)? \b                                      # not "remained open-minded"
      (?= \s? (?:$|[-–,;.)]) | \s (?: (?:in|at|within)\s{_PLACE}
                                  | and | but | to | for | during | only | present | throughout )\b )
    )"""
)
_OTHER_CAUSE = regex.compile(  # of an absence
    r"""\b (?: late | arriv\w+ | delayed | held\ up | not\ yet | joined\ the\ meeting | apolog\w+ | ill | unwell ) \b
      | (?: ^ | (?<=\b(?:absent|present)\b[^.]{0,80}) \b )  # "As she was ill, she was absent", "absent as she was ill"
        (?: as(?!\ (?:an?|such)\b) | because | since | (?:owing|due)\ to ) \b (?! [^,.]{0,60} \binterest )""",
    regex.IX,
)
_CLAUSE = regex.compile(r"(?ir)(?:(?!\b(?:and|but|so|however|therefore)\b)[^,;.()–])*")
_FOR_A_TIME = regex.compile(r"[\w\s]{0,40}\buntil\b")  # "did not leave until the vote"
_NOT = regex.compile(r"(?i)(?:\bnot|n['’]t)\s(?:be\s)?$")
_NOT_AN_EVENT = regex.compile(  # "did not require him to", "was entitled to", "her son, who"
    r"(?i)\b(?:not|no(?![.\s]*\d)|whether|could|may|might|entitled|allow\w+|permit\w+)\b|\b(?:the|on|who|public|press|applicant)\s$"
)

_SPELT_OUT = "|".join(word for word, value in NUMBER_WORDS.items() if value and word.isalpha() and len(word) > 2)
_NUMBER = rf"""(?: (?-i: (?:\p{{Lu}}{{1,4}}[./]?)? \d{{1,5}} (?:[./-]\d{{1,5}}){{0,3}} )     # 5, 9.2, P/18, 14/31
                   (?: [a-z][ivx]{{0,3}}\b | \s?\((?:[a-z]|[ivx]{{2,4}}|\d)\) ){{0,2}}       # 7a, 7(a)
                 | (?-i:[IVX]{{1,5}}) | {_SPELT_OUT} ) (?![\w/]|\.\d|-\p{{Ll}}(?<=ty-.))"""
_NO = r"(?: (?:nos?|numbers?|ref(?:erence)?|rhif)\b [.:]?\s? | \#\s? )"
_CAPTION = r"(?: \s?\([^()]{1,120}\) | \s[-–—]\s[^–—,;.\d]{1,80}? | \s[“‘'\"][^\d]{1,80}?[”’'\"] )"
_ITEM_NUMBERS = regex.compile(
    rf"""(?ix) \b (?: (?P<minute> min(?:ute)?s?\b\.? (?:\sitems?)? | articles? | cofnod )
                    | (?P<agenda> agenda (?:\sitems?)? ) | items? | eitem(?:au)? )
    :?\s? {_NO}? (?P<number>{_NUMBER})
    (?: {_CAPTION}? (?: ,?\s(?:and|&|a|ac|/)\s {_NO}? (?P<number>{_NUMBER}) (?!\sof\s(?!the\sagenda))  # "5 and 6"
                      | ,\s? (?P<number>{_NUMBER}) (?!\s(?-i:\p{{Lu}})) )        # not "item 5, 2 Mill Lane"
    ){{0,20}}
    (?P<agenda> \s o[nf]\sthe\sagenda )?"""
)
# An item's number without the word "item": "7 - Allotments", "7 re allotments", but not "7 Mill Lane".
_LEADING_NUMBER = regex.compile(rf"(?ix) {_NO}? (?=\d) (?P<number>{_NUMBER}) (?= \.?$ | \s[-–—(] | \sre\b )")
MEMBER_HEADER = regex.compile(
    rf"""(?ix) (?: name | (?:name\s+of\s+)? (?:the\s+)? (?:members?|{ANY_CLLR}) | declared\s+by
      | y\s+cynghorydd | aelod )
    (?: ['’]s\s+name | \(s\) | \s*/\s*officer | \s+name | \s+(?:declaring|disclosing|making|with)\b.{{0,30}} )? :?"""
)
"""The header of the column of declarers in a table of interests."""
INTEREST_HEADER = regex.compile(r"interest|nature|reason|type|fuddiant|buddiant", regex.IGNORECASE)
"""In the header of a column that describes the interest."""
_NUMBER_HEADER = regex.compile(r"(?i)\b(?:min(?:ute)?|agenda|e?item|cofnod)(?=s?\b)")
_CASE_NUMBER = regex.compile(r"\w+/\w+/")  # in a column headed "Item", an application
BEFORE_BUSINESS: regex.Pattern[str] = regex.compile(
    r"(?i)\b(?:interests?\s(?:in|on|for|regarding)|(?:respect|relation|regard|reference)\s(?:of|to))\s(?!th(?:is|at)\b)"
)
"""The words before the business that an interest concerns."""
_SAME_ITEM = regex.compile(r"(?:(?!\b(?:and|also)\b\W*$)[^.;¶]){0,100}[(\[]|[\s,/–-]{1,3}")  # "Item 8 (Minute 19)"


class InterestDetails(NamedTuple):
    """The fields of a `Declaration` that are read from its wording."""

    kind: InterestKind | None = None
    items: tuple[str, ...] = ()
    withdrew: bool | None = None

    def completed_by(self, other: InterestDetails) -> InterestDetails:
        """Return these details, with any that are missing taken from others."""
        withdrew = other.withdrew if self.withdrew is None else self.withdrew
        return InterestDetails(self.kind or other.kind, self.items or other.items, withdrew)

    def divided(self, text: str, count: int) -> list[InterestDetails]:
        """Return the details for each of several declarers: "in items 3 and 4 respectively" gives them one each."""
        if count == 1 or not _RESPECTIVELY.search(text):
            return [self] * count
        kind = None if len(find_classes(text)) > 1 and _TWO_CLASSES.search(text) else self.kind
        if len(self.items) == count:
            return [InterestDetails(kind, (item,), self.withdrew) for item in self.items]
        return [InterestDetails(kind, self.items if len(self.items) == 1 else (), self.withdrew)] * count


class ItemMention(NamedTuple):
    """The number of an item in a text.

    Attributes:
        number: As printed, but in digits if it is spelt out.
        series: Whether it is the agenda's number or the minute's; None for a plain "item 5".
        minute: The minute's number, if it is this one or is printed beside it.
        end: Where the number ends.
    """

    number: str
    series: Literal["agenda", "minute"] | None
    minute: str | None
    end: int


def read_interest(text: str, opening: str = "") -> InterestDetails:
    """Read the class, the item numbers and the withdrawal from the words of one declaration.

    Args:
        text: The words after the member's name.
        opening: Those before it, which may say why the member was absent.
    """
    items = dict.fromkeys(mention.number for mention in find_item_mentions(text))
    classes = find_classes(text)
    is_one_class = classes and not {"pecuniary", "non_pecuniary"} <= set(classes)
    return InterestDetails(classes[0] if is_one_class else None, tuple(items), _withdrew(text, opening))


def read_row(cells: Sequence[tuple[str, str]]) -> InterestDetails:
    """Read the details from the cells of a table's row, each of which is given after its header."""
    parts = []
    for header, text in cells:
        if (numbering := _NUMBER_HEADER.search(header)) and not _CASE_NUMBER.match(text):
            parts.append(f"{numbering.group()} {text}")
        else:
            question = header.rstrip("?")  # "Left the room?"
            parts.append({"yes": question, "no": f"not {question}"}.get(text.lower(), text))
    return read_interest(" – ".join(parts))


def names_business(text: str) -> bool:
    """Whether a text names an item by its number, by an application's reference or after "interest in"."""
    return bool(BEFORE_BUSINESS.search(text) or find_item_mentions(text) or find_references(text))


def find_classes(text: str) -> list[InterestKind]:
    """The classes of interest that a text names and does not deny, the strictest first."""
    named = {
        match.lastgroup
        for match in _CLASS.finditer(text)
        if _AFTER_CLASS.match(text, match.end()) and not _CLASS_DENIED.match(_before(match))
    }
    return [cast("InterestKind", kind) for kind in _STRICTEST_FIRST if kind in named]


def find_item_mentions(text: str) -> list[ItemMention]:
    """The items that a text names by number. An agenda number and the minute number beside it are one mention."""
    found: list[ItemMention] = []
    applications = {reference.text for reference in find_references(text) if reference.certain}
    end = 0
    for match in _ITEM_NUMBERS.finditer(text):
        series: Literal["agenda", "minute"] | None
        if match["minute"]:
            series = "minute"
        elif match["agenda"]:
            series = "agenda"
        else:
            series = None
        own = [
            ItemMention(number, series, number if match["minute"] else None, number_end)
            for number, number_end in zip(map(_in_digits, match.captures("number")), match.ends("number"), strict=True)
            if number not in applications
        ]
        if found and len(own) == 1 and _SAME_ITEM.fullmatch(text, end, match.start()):
            minute, other = (own[0], found[-1]) if match["minute"] else (found[-1], own[0])
            if minute.series == "minute" and other.minute is None:
                found[-1] = other._replace(minute=minute.number)
                own = []
        found += own
        end = match.end()
    if not found and (leading := _LEADING_NUMBER.match(text)) and not find_references(leading["number"]):
        return [ItemMention(leading["number"], None, None, leading.end())]  # "Cllr Ash re 412"
    return found


def _in_digits(number: str) -> str:
    return str(NUMBER_WORDS.get(number.lower(), number))


def _withdrew(text: str, opening: str) -> bool | None:
    """Whether the member left. One who stayed to speak and then left did; being allowed to stay says nothing."""
    stayed = False
    movements = list(_MOVEMENT.finditer(text))
    if any(match["away"] for match in movements) and _OTHER_CAUSE.search(opening + text):
        movements = [match for match in movements if not match["away"]]  # one who had not yet come did not leave
    for match in movements:
        clause = own.group() if (own := _CLAUSE.match(_before(match))) else ""
        is_negated = _NOT.search(clause) is not None
        if not is_negated and _NOT_AN_EVENT.search(clause):
            continue
        if match["unclear"]:  # "stayed to speak and then retired"
            stayed = stayed and is_negated
        elif bool(match["left"]) != is_negated:
            return True
        else:
            stayed = not _FOR_A_TIME.match(text, match.end())
    return False if stayed else None


def _before(match: regex.Match[str]) -> str:
    return match.string[max(0, match.start() - MAX_CLAUSE_CHARS) : match.start()]
