"""Find the sentences that exclude the public, and tell whether a minute's do so at this meeting.

`exclusions.py` decides which business they cover.
"""

from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH
from agendaparse.grammar.debates.outcome_words import DEFEATED, LOST
from agendaparse.grammar.meetings.nouns import BODY_NOUN, OWN_BODY
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.privacy.grounds import ACT_OF_1960
from agendaparse.grammar.privacy.words import IN_PRIVATE, PRIVATE, PRIVATE_SESSION, PUBLIC_EXCLUDED, has_privacy_word
from agendaparse.grammar.reports.appendices import SECOND_PART
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any

MAX_RULE_CHARS = 600  # between the mention of a standing order and the words that are quoted from it

COUNTS = {"item": 1, "two": 2, "three": 3, "four": 4, "five": 5}
_STEMS = ("exclu", "withdraw", "to leave", "private", "camera", "session", "taken as", "cyhoedd")
_PUBLIC_STEMS = ("press", "public")
_GOING_STEMS = ("into ", "to part", "in '", "in ‘", 'in "', "in “")

_CONTINUE_IN_PRIVATE = rf"""
    (?:continue|proceed)s? \s (?: (?:the\s(?:rest|remainder)\sof\s)? (?:the|its|this) \s meeting \s )?
    in \s (?: {PRIVATE} \s session | private | camera ) (?= \s*(?:$|[.,;:(]) | \s(?:to|for|as|due|because|under|was)\b )
"""
_EXCLUSION = regex.compile(
    rf"""
      \b exclu(?:de[sd]?|sion|ding) (?:\W+(?:of|the|all|any|members|from|meeting)){{0,6}} \W+ (?:press|public)\b
    | \b (?:press|public)\b [^.;]{{0,60}} \b(?:be|been|are|is|was|were) \s (?:\w+\s)? excluded\b  # ... be excluded
    | \b (?:press|public) \W+ exclusion\b
    | (?<!member\sof\sthe\s) \b (?:press|public) \s (?:will\sbe|be|are|were) \s \w+ed \s to \s (?:withdraw|leave)\b
    | \b (?:moved?|go|went) \s (?:the\smeeting\s)? into \s {PRIVATE} \s session\b
    | \b (?:resolve|resolution|motion) \s (?:to|that\sthe\s\w+) \s {_CONTINUE_IN_PRIVATE}
    | \b (?:items?|business)\b [^.;]{{0,40}}
      (?<!not\s) \b be \s (?: (?:taken|considered) \s in \s private | taken \s as \s {PRIVATE} \s business ) \b
    | \b (?: g?wahardd\w* | eithri(?:o|wyd|r) | [cg]a(?:u|ewyd)\sallan ) \b .{{0,40}} \b cyhoedd\b  # exclude, shut out
    | \b [cg]a(?:u|ewyd) \b .{{0,20}} \b cyhoedd \s allan\b
    | \b cyhoedd\b .{{0,30}} \b eu \s (?:gwahardd|heithrio|cau\sallan) \b                         # be excluded
    """,
    regex.IX,
)
_IN_PRIVATE = rf"""
    (?: (?:in|into|to|entered|enter) \s (?:an?\s)? {PRIVATE} (?:\s\w+)? \s session | (?=with|in\s) {PUBLIC_EXCLUDED}
      | (?: (?!in\sconfidence) {IN_PRIVATE} | into \s (?:camera|{PRIVATE}\sbusiness) | (?:in)?to \s {SECOND_PART} )
        (?= \s*(?:$|[.,;:(]) | \s(?:to|for|at|as|due|because|under|and|with|from)\b ) )
"""
# A council that goes "into committee" sends the public out. Business that was "discussed in committee" need not be so.
_IN_COMMITTEE = r"""
    ['‘"“]? in(?:to)? \s ['‘"“]? committee ['’"”]?
    (?= \s*(?:$|[.,;:(]) | \s(?:to|for|at|as|due|because|under|and|with|in\sorder)\b )
"""
_THIS_BUSINESS = r"""
    (?:this|following|next(?!\smeeting)|remaining|remainder|rest) \s (?:\w+\s){0,2}
    (?:item|matter|business|meeting|agenda|report|application|discussion|debate|hearing|minute|proceeding)s?
"""
_DECIDED_TO = "(?:resolved|agreed|voted|decided)"
_THOSE_MEETING = f"(?:meeting|members|{BODY_NOUN}|{CLLRS})"
_MET_IN_PRIVATE = rf"""
    (?:met|sat|convened) \s {_IN_PRIVATE}
    (?! \s (?: with | before | prior | earlier                                   # at a gathering of their own
             | to \s (?: deliberate | \w+ \s (?:its|their|a) \s decision       # which is then given in public
                       | (?:consider|weigh) \s the \s (?:application|evidence) ) ) \b )
"""
_CLOSING = regex.compile(  # only minutes say these; in an agenda they describe its parts
    rf"""
      \b {_THOSE_MEETING} \s (?:(?:then|now|was)\s){{0,2}}
      (?: (?:continued|resumed|proceeded|reconvened|moved|went|passed|held) \s | (?=entered) ) {_IN_PRIVATE}
    | \b (?:resolved|agreed) \b [^.;]{{0,40}} \b (?:(?:continue|proceed|move|go|sit)s?\s|(?=enter)) {_IN_PRIVATE}
    | (?: ^ | \b {_DECIDED_TO} (?:\s\w+ly)? (?:,[^.;]{{1,120}},)? ) \W* to \s {_CONTINUE_IN_PRIVATE}
    | (?: ^\W* that \s the \s | \b {_DECIDED_TO} \b [^.;]{{0,160}} \b )
      {_THOSE_MEETING} \s (?:(?:now|should)\s)? {_CONTINUE_IN_PRIVATE}
    | \b (?: (?:resolved|agreed) (?:,[^.;]{{1,120}},)? \s to \s (?:take|consider|discuss|hear)
           | took | considered | discussed | heard ) \s (?:the\s)? {_THIS_BUSINESS} \s {_IN_PRIVATE}
    | \b (?: {_THOSE_MEETING} \s (?:(?:then|now|do|should)\s)?
           | (?:resolved|agreed|proposed|voted|\w+ed\sby\s[^.;]{{1,60}}) \W+ (?:to|that\swe) \s )
      (?:go(?:es)?|went|move[sd]?|proceed(?:ed)?|continued?|resolved?\sitself)
      \s (?: {_IN_COMMITTEE} | (?=into) {_IN_PRIVATE} )
    | \b (?:resolved|agreed) \W+ that \s (?:the|this) \s
      (?: (?:\w+\sof\sthe\s)? meeting \s (?:now\s)? be \s (?:held|continued|conducted) \s {_IN_PRIVATE}
        | \w+ \s be \s \w+ \s (?=['‘"“]) {_IN_COMMITTEE} )
    | \b (?=following|next|remain) {_THIS_BUSINESS} \s (?:was|were|be) \s \w+ \s {_IN_COMMITTEE}
    | \b (?:cytunwyd|penderfynwyd) \b [^.;]{{0,60}}                                           # agreed ...
      \b (?: (?:i|mewn) \s {PRIVATE_SESSION} | eitem(?:au)? \s (?:\w+\s)? {IN_PRIVATE} )         # to take it in private
    | (?:^|\.\s) {PUBLIC_EXCLUDED} (?= \W*$ | \s (?:at|from\sth\w+\smeeting|for) \b )  # Public excluded at 8 pm.
    # A named committee that "met" is usually another, whose work is being reported.
    | (?:^|\.\s) (?:the\s)? {_THOSE_MEETING} \s (?:now\s)? {_MET_IN_PRIVATE}
    | ,\s (?<! \b (?:on\s(?:\d|\w+day)|before|prior|earlier) [^,.]{{0,40}} ,\s )  # but not "On 3 May, Members met"
      (?:the\s)? {_THOSE_MEETING} \s {_MET_IN_PRIVATE}
    | \b then \s {_MET_IN_PRIVATE}
    | \b {_MET_IN_PRIVATE} \s (?:to\s\w+|for) \s (?:the\s)? {_THIS_BUSINESS} \b
    | \b (?: {_THIS_BUSINESS} | this\swas ) \s [^.;]{{0,40}}  # The next item was heard in private
      \b (?:taken|considered|discussed|heard|held|conducted|dealt\swith|took\splace) \s {_IN_PRIVATE}
    | (?:^|\.\s) (?=in\s) {_IN_PRIVATE} ,? \s (?:it\swas|members|the)\b  # In closed session, it was resolved
    """,
    regex.IX,
)
_CLOSED_TO_PUBLIC = regex.compile(
    r"""
    \b (?: meeting \s (?:(?:was|be|is|then|now)\s){0,2} closed | closed? \s the \s meeting )
    \s to \s (?:(?:the|all|members|of)\s){0,4} (?:press|public) \b (?!\s(?:participation|question|speak|comment))
    """,
    regex.IX,
)
_PUBLIC_SPEAKING = regex.compile(
    r"\b(?:opened\s(?:\w+\s){0,2}to\s(?:the\s)?public|public\s(?:forum|participation|question|speak)|open\sforum)",
    regex.IX,
)
_PUBLIC_LEAVE = regex.compile(
    r"\b(?:press|public)\s(?:(?:present|then)\s)?(?:(?:to\s)?(?:leave|withdraw)|left|withdrew)\b", regex.IX
)
_CONFIDENTIAL = regex.compile(
    rf"\b(?:confiden|sensitive|exempt|{IN_PRIVATE}|{PRIVATE_SESSION}|{ACT_OF_1960})", regex.IX
)
_OTHER_MEETING = regex.compile(
    rf"""
      \b (?:at|in|during) \s (?: its | their | the \s (?:next|last|previous|recent)
                               | a \s (?:future|later|previous|recent)
                               | the \s {MONTH} )
      \s (?:\w+\s){{0,3}} meeting  # at its last meeting
    | \b (?:last|next) \s (?:week|month|year) \b
    | \b (?:session|private|excluded) \s (?: on \s (?: \w+day | \d\d?(?:st|nd|rd|th)? \s \w+ ) | in \s {MONTH} ) \b
    | \b (?:reported|recalled|complained|said|told\s\w+) \s that \b
      (?: (?! \b(?:and|so) \s (?:it|the\s(?!public|press)) ) . ){{0,80}} \b (?:session|private|excluded) \b
    """,
    regex.IX,
)
_BODY_THAT_MEETS = regex.compile(  # "the District Council went", "from the Cabinet meeting"
    rf"""
    \b the \s (?: (?P<name>(?-i:\p{{Lu}})[\w&-]*) \s (?:(?:and|&)\s)? ){{0,4}} (?P<noun>{BODY_NOUN}) (?:['’]s)?
    \s (?:(?:then|had|has|was)\s)? (?:meeting|met|sat|went|moved|continued|entered|excluded) \b
    """,
    regex.IX,
)
_OWN_BODY = regex.compile(OWN_BODY, regex.IX)
_REPORTING = regex.compile(
    r"\b(?:report|attended|explained|advised|informed|told|said|update|outside\sbodies)", regex.IX
)
_AUTHORITY = regex.compile(  # "As agreed at the last meeting,"
    r"(?:^|,\s|\bthat\s) \K (?:as|which|under|in\saccordance\swith|pursuant\sto|further\sto) \b [^,]{1,120} (?=,)",
    regex.IX,
)
AFTER_CLOSING = r"\b (?:exclu\w+|session|private|camera|closed|part\s(?:2|ii|two)) \b .{0,80}? \K"
_PURPOSE = regex.compile(  # "... be excluded to discuss next year's pay"
    rf"""
    {AFTER_CLOSING}
    \s (?:to\s(?:discuss|consider|hear|allow|enable)|while|whilst|because|as|due\sto|in\sview|for) \b .*
    """,
    regex.IX,
)
_RULE = r"(?:standing\sorders?|procedure\srules?|constitution|terms\sof\sreference|policy)"
_MAKES_RULE = regex.compile(
    rf"""
      \b (?<!as\s) (?:amend|adopt|new\b|revis|wording|draft|insert) [^.;]{{0,40}} \b {_RULE}  # a new standing order
    | \b {_RULE} [^.;]{{0,40}} \b (?:be\s(?:amended|adopted|changed|revised)|read|state|say|provide|allow)s?\b
    """,
    regex.IX,
)
_POWER = regex.compile(r"\b(?:may|shall|can)\s(?:\w+,?\s){0,3}exclu", regex.IX)
_DECIDED = regex.compile(r"^[^\"“‘]*\b(?:resolved|agreed|were|went|moved|proposed)\b", regex.IX)
_CUE_ONLY = regex.compile(r"\b(?:resolved|agreed)(?:\sthat)?\W*$", regex.IX)
_NO = r"(?<!\b(?:being|with)\s) no"  # not "There being no objection"
_NOT_PASSED = regex.compile(
    rf"""
      \b (?: not | {_NO} (?:\smembers\sof\sthe)? | unnecessary | whether | why | would | might | could ) \b
      (?:\s\w+){{0,6}} \s exclu                                                              # no need to exclude
    | \b (?:not|{_NO}|unnecessary)\b (?:\s\w+){{0,2}} \s (?: (?:go|move) \s into \b | {_CONTINUE_IN_PRIVATE} )
    | \b (?:motion|proposal|this|it|which) \s (?:was\s)? (?:{DEFEATED}|withdrawn|not\sseconded)\b
    | (?: \b(?:motion|proposal|this) | (?:^|[,.;]\s|\b(?:but|vote|hands)\s)(?:it|which) ) \s (?:was\s)? {LOST} \b
      (?! \s (?:\w+ly\s)? (?:under|within|in(?:to)?|outside|due(?!\sto)|to\sbe) \b )         # not "this fell under"
    | \b (?:excluded|private) \s was \s (?:{DEFEATED}|{LOST}) \b                            # a motion that ...
    | \b excluded \s if\b | \b not \s (?:required|necessary|needed) \W* $
    """,
    regex.IX,
)
_NOT_NEEDED = regex.compile(r"\W*(?:\w+\s){0,3}not\s(?:required|necessary|needed)\W*", regex.IX)
_NOTHING_TO_CLOSE = regex.compile(  # under the title of an exclusion
    r"""
      \b (?: none (?!\sagainst) | nil | n/a | nothing | unnecessary | deferred | withdrawn | identify | whether
           | dim | nid \s oedd
           | not \s (?:\w+\s){0,2}
             (?:required|needed|necessary|applicable|reached|moved?|used|put|taken|proposed|pass(?:ed)?|agreed?)
           | no \s (?:\w+\s){0,3} (?:items?|business|matters?|need|resolution|exclusion|requirement|reports?)
           | (?:in|remain\w*|stay\w*) \s (?:open|public(?!\sinterest)) ) \b
    | ^no\W*$
    """,
    regex.IX,
)
_TITLE_OF_EXCLUSION = regex.compile(  # These name no public, so the minute must record that they were agreed
    rf"""
      (?:(?:motion|resolution)\s)? to \s (?: exclude | (?:go|move|proceed) \s {_IN_COMMITTEE} ) \W*
    | {ACT_OF_1960} | {PRIVATE_SESSION}
    """,
    regex.IX,
)
_ONLY_RESULT = regex.compile(r"(?!.*\b(?:that|to)\b) .{0,120} \b(?:resolved|agreed|carried)\b .{0,80}", regex.IX)
_ABOUT_POLICY = regex.compile(r"\bpolicy(?:\son\b|\W*$)", regex.IX)
_RESOLVED = "resolve[ds]|agree[ds]|voted|penderfynwyd|cytunwyd"
_SETTLED = regex.compile(
    rf"\b(?:{_RESOLVED}|carried|went|entered|(?:were|been)\s(?:\w+\s)?excluded|excluded\sthe)\b", regex.IX
)
_PASSED = regex.compile(
    rf"""
      \b (?:{_RESOLVED}|were|been|went|moved|passed|\w+wyd) \b | ^\W*that\b | \bbe\sexcluded | \bwas\scarried
    | \b (?:{_THOSE_MEETING}|chair\w*|convener|mayor) \b [^.;]{{0,160}} (?<!\bha[ds]) \s excluded \s (?:the|members) \b
    """,
    regex.IX,
)
OF_MEETING = regex.compile(
    rf"""
      \b (?:press|meeting|session|items?|business|act|exempt|confidential|withdraw|wasg|[cg]yfarfod|eitem(?:au)?) \b
    | (?:excluded|public|cyhoedd) \W* $ | \b {_CONTINUE_IN_PRIVATE}
    """,
    regex.IX,
)
NAMED_ITEMS = regex.compile(  # "items 7, 9a and 11 to 13"
    r"""
    \b (?:items?|minutes?|eitem(?:au)?) (?:\s(?:no|number)s?\.?)?
    (?: (?:[\s,:&]|and){1,5} (?P<span> [a-z]?\d{1,3}(?:[a-z]|\.\d\d?)? (?:\s?(?:[-–]|to)\s?\d{1,3})? ) \b
        (?:\s\([^()]{1,80}\))? ){1,20}
    """,
    regex.IX,
)
THIS_ITEM = regex.compile(r"\bthis\s(?:agenda\s)?(?:item|matter|report)\b|\beitem\shon\b", regex.IX)
NEXT_ITEMS = regex.compile(rf"\b(?:following|next)\s(?:agenda\s)?({'|'.join(COUNTS)})\b(?!\s?[(/]s)", regex.IX)
REMAINING = regex.compile(r"\b(?:following|remaining|remainder|rest\sof|below|[cg]anlynol|weddill)\b", regex.IX)


def mentions_exclusion(text: str) -> bool:
    """Whether a text is about excluding the press and public."""
    return contains_any(text.lower(), _STEMS) and _EXCLUSION.search(text) is not None


def is_onward(text: str) -> bool:
    """Whether an exclusion says that it is for business that is still to come."""
    names_business = any(pattern.search(text) for pattern in (REMAINING, NAMED_ITEMS, NEXT_ITEMS))
    return names_business or "this point" in text or "continue in private" in text


def minuted_exclusions(title: str, text: str, own_name: str | None) -> list[str]:
    """The sentences of a minute that close this meeting, which may be its title. `own_name` is that of its body."""
    lines = filter(_mentions_closing, text.splitlines())
    found = [sentence for line in lines for _, sentence in sentences(line) if _mentions_closing(sentence)]
    if not found:
        return _exclusion_in_title(title, text)
    first_and_last = (text.index(found[0]), text.rindex(found[-1]))
    if all(_is_not_passed(text, start) for start in first_and_last):
        return []
    if mentions_exclusion(title):
        return found
    return [sentence for sentence in found if _closes_this_meeting(sentence, title, text, own_name)]


def _exclusion_in_title(title: str, text: str) -> list[str]:
    """A title that excludes the public was agreed, unless the first sentence under it says otherwise.

    That sentence may also say which items it is for.
    """
    if _TITLE_OF_EXCLUSION.fullmatch(title):
        return [title] if _ONLY_RESULT.fullmatch(text) and not _NOTHING_TO_CLOSE.search(text) else []
    is_exclusion = _states_closing(title) or (mentions_exclusion(title) and OF_MEETING.search(title))
    if not is_exclusion or _MAKES_RULE.search(title) or _ABOUT_POLICY.search(title):
        return []
    _, first = next(sentences_of_lines(text), (0, ""))
    if _NOTHING_TO_CLOSE.search(first) or _is_not_passed(f"{title}\n{text}", 0):
        return []
    return [title, first] if NAMED_ITEMS.search(first) else [title]


def _is_not_passed(text: str, start: int) -> bool:
    """Whether the exclusion at an offset failed. A motion that is lost after it was settled is private business."""
    rest = text[start:]
    follows_cue = _CUE_ONLY.search(text[:start]) is not None
    for offset, sentence in sentences_of_lines(rest):
        if follows_cue or _SETTLED.search(sentence) or _states_closing(sentence):
            end = offset + len(sentence)
            return bool(_NOT_PASSED.search(rest[:end]) or _NOT_NEEDED.fullmatch(rest[end:]))
    return _NOT_PASSED.search(rest) is not None


def _mentions_closing(text: str) -> bool:
    return mentions_exclusion(text) or _states_closing(text)


def _states_closing(text: str) -> bool:
    """Whether a text says that a meeting became private. The public may also leave because they have heard enough."""
    lower = text.lower()
    if (has_privacy_word(text) or contains_any(lower, _GOING_STEMS)) and _CLOSING.search(text):
        return True
    if not contains_any(lower, _PUBLIC_STEMS):
        return False
    return bool(_CLOSED_TO_PUBLIC.search(text) or (_PUBLIC_LEAVE.search(text) and _CONFIDENTIAL.search(text)))


def _closes_this_meeting(sentence: str, title: str, text: str, own_name: str | None) -> bool:
    if not (_states_closing(sentence) or (OF_MEETING.search(sentence) and _PASSED.search(sentence))):
        return False
    main_clause = _PURPOSE.sub("", _AUTHORITY.sub("", sentence))  # the rest may name any meeting or rule
    before = text[: text.rindex(sentence)]
    is_elsewhere = _OTHER_MEETING.search(main_clause) or _reports_other_body(
        main_clause, f"{title}. {before}", own_name
    )
    if is_elsewhere and not (is_onward(sentence) or THIS_ITEM.search(sentence)):
        return False
    if _CLOSED_TO_PUBLIC.search(sentence) and not _CONFIDENTIAL.search(sentence):
        return not _PUBLIC_SPEAKING.search(f"{title} {before}")  # else only their turn to speak ends
    return not _is_wording_of_rule(main_clause, before[-MAX_RULE_CHARS:])


def _reports_other_body(sentence: str, before: str, own_name: str | None) -> bool:
    """Whether somebody reports on a body that the minutes are not of: "The Cabinet met in private", in a parish.

    Any body may call itself "the Council" or "the Committee".
    """
    body = _BODY_THAT_MEETS.search(sentence)
    if body is None or own_name is None or not _REPORTING.search(f"{before} {sentence}"):
        return False
    words = body.captures("name") if _OWN_BODY.fullmatch(body["noun"]) else [body["noun"]]
    return any(word.lower() not in f"full {own_name.lower()}" for word in words)


def _is_wording_of_rule(sentence: str, before: str) -> bool:
    """Whether a sentence makes a standing order, or follows the mention of one and records no decision of its own."""
    if _MAKES_RULE.search(sentence):
        return True
    is_decided = _DECIDED.search(sentence) or _CUE_ONLY.search(before) or _states_closing(sentence)
    return not is_decided and bool(_MAKES_RULE.search(before) or _POWER.search(before + sentence))


def sentences_of_lines(text: str) -> Iterator[tuple[int, str]]:
    """Each sentence with its offset. The end of a line ends one."""
    start = 0
    for line in text.splitlines(keepends=True):
        yield from ((start + offset, sentence) for offset, sentence in sentences(line.splitlines()[0]))
        start += len(line)
