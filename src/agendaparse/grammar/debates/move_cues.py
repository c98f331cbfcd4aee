"""The words that anchor a motion: "moved", "proposed", "seconded", and their short forms and synonyms."""

from functools import lru_cache
from typing import Literal, NamedTuple, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.text import contains_any

MAX_CHARS_BEFORE_CUE = 40  # searched for an article or an auxiliary verb

CueForm = Literal["verb", "label", "participle", "offer", "synonym", "noun", "pair"]
"""The part of speech of a cue, which says where its person is printed. A `pair` is followed by both people."""

NO_SECONDER: str = r"""
    \b(?: (?:no|without\s+a)\s+seconders? | (?:(?:was|were)\s+)?(?:not\s+|un)seconded
        | (?:nobody|no[\s-]one)\s+seconded
        | (?:fail\w+\s+to|did\s+not|unable\s+to)\s+\w+\s+a\s+seconder
        | (?<=(?:motion|amendment|proposal|this)\s)(?:received|found|had)\sno\ssupport(?!\sfrom)
        | (?:lack|want)\s+of\s+a\s+second(?:er|(?!\s\w)) )\b"""
"""The words which say that nobody seconded a motion, as a verbose pattern."""
NO_SECONDER_NEARBY: str = rf"(?: (?=[^.;]{{0,160}}?{NO_SECONDER}) | (?<={NO_SECONDER}[^.;]{{0,80}}) )"
"""A lookaround for those words in the same clause, before or after the position."""

_SECONDER_STEMS = ("second", "2nd", "p:", "eili", "eily")  # "p:" because "S:" only counts after it
_STEMS = (*_SECONDER_STEMS, "mov", "prop", "pro-p", "nominat", "motion", "amendment", "cynig")
_NOUN = r"(?:motion|amendment|proposal|proposition|nomination)"
_SUBMITTED = r"(?:made|put\sforward|submitted|tabled|presented|introduced|offered|raised)"
_WILLING = r"(?:happy|pleased|prepared|wished|would\slike)"
_CUE_START = (
    r"(?:^|(?=2n|am|cou|cy|ei|ga|ha|int|m[ao]|nom|off|p|rai|s[:eu]|ta|to\s|wis|wou))"  # a cheap test before the cues
)
# The words that mark a mover or a seconder. Each group is named after the person's role and the `CueForm`.
_CUE = regex.compile(
    rf"""
    \m {_CUE_START}
    (?: (?P<seconder_verb>
            seconded | 2nded | eiliwyd | eiliodd                          # "Cllr Elm seconded"
          | seconds (?= \s(?:the|this|it)\b                               # "seconds the motion"
              | (?<=(?-i:\p{{Lu}})\p{{L}}+\sseconds)\s?[.;,] ) )          # "Cllr Elm seconds.", but not "ten seconds."
      | (?P<seconder_offer>
            {_WILLING}\sto\ssecond                                        # "was happy to second"
          | (?:provided|offered|gave|made)\s(?:the|a)\ssecond(?=[.;,]) )  # "gave a second.", not "gave a second talk"
      | (?P<seconder_label>
            seconder | eilydd                                             # "Seconder: Cllr Elm"
          | (?-i:S)(?=:)(?<=\b(?-i:P):.{{3,40}})                          # the S of "P: Ash S: Elm"
          | (?:second|2nd)(?=\sby\b|\s?:|\s(?:was\s)?(?:made\sby|from)\b) )  # "2nd: Elm", "a second from Cllr Elm"
      | (?P<seconder_participle> seconding )                              # "with Cllr Elm seconding"
      | (?P<seconder_synonym>
            (?:second|sec|2nd)(?=[.:\s(–-]{{1,4}}(?-i:\p{{Lu}}))          # "Sec. Cllr Elm", but not "second quote"
          | supported(?=\sby\b) )                                         # "supported by Cllr Elm"
      | (?P<mover_verb>
            moved | motioned | (?:counter[\s-]?)?pro-?posed               # "Cllr Ash moved"
          | nominated | cynigiwyd | cynigiodd                             # "Cllr Ash nominated Cllr Oak"
          | (?:moves|proposes)(?=\s(?:(?:that|to|the)\b|(?-i:\p{{Lu}}))) )  # "moves that", but not "moves slowly"
      | (?P<mover_label>
            proposer | mover | prop | cynigydd                            # "Proposer: Cllr Ash"
          | (?-i:P)(?=:.{{3,40}}\b(?-i:S):) )                             # the P of "P: Ash S: Elm"
      | (?P<mover_participle>
            (?<=\b(?:in|formally)\s)(?:moving|proposing)                  # "In moving the motion"
            (?=\s(?:the|it|h\w\w|their)\s) )                              # not "in moving forward"
      | (?P<mover_offer>
            {_WILLING}\sto\s(?:move|propose)(?!\s(?:on|to|forward)\b)     # "wished to move", not "wished to move on"
          | to\s(?:move|propose)(?=\s(?:the|his|her|their)\s{_NOUN})      # "invited Cllr Ash to move the motion"
            (?<=\b(?:called\s(?:up)?on|invited)\s[^;]{{3,60}}) )
      | (?P<mover_synonym>
            {_SUBMITTED}(?=\s(?:\w{{1,12}}\s){{1,2}}{_NOUN}\b)            # "tabled an amendment", not "tabled a map"
          | {_SUBMITTED}                                                  # "A motion on parking was tabled"
            (?<=\b{_NOUN}\b(?:[^.;]{{0,160}}\swas(?:\s\w+)?)?\s{_SUBMITTED}) )
      | (?P<mover_noun>
            {_NOUN}(?<=\b(?:up)?on\s(?:the\s|a\s)?{_NOUN})                # "On the motion of Cllr Ash"
            (?=\s(?:of|by|from)\b)                                        # not "spoke on the motion"
          | {_NOUN}(?<=['’]s?\s{_NOUN}){NO_SECONDER_NEARBY} )             # "Cllr Ash's motion found no seconder"
      | (?P<mover_pair>
            ^(?:motion|(?:\w{{1,12}}\s)?amendment)(?:\s\w)?(?=\s?\() )    # "Amendment 1 (Cllrs Ash and Elm)"
    )\b""",
    regex.IX,
)
# "motion of Cllr Ash", "approved by Cllr Ash", "requested an amendment", but not "accepted the post" or
# "requested a map".
_STAND_IN = regex.compile(
    rf"""\b(?: (?P<mover_noun>{_NOUN}) | (?P<mover_participle>proposing|moving)
             | (?P<mover_synonym>approved|accepted(?!\s\w+\s(?:nomination|position|post)\b)|adopted|recommended
                               |suggested|put|requested(?=\san\samendment)) )\b""",
    regex.IX,
)
_ADVERBS = r"(?:(?:\w{2,20}ly|then|also|further|therefore|thereafter|thereupon|first)\s){0,2}"
_PASSIVE = regex.compile(rf"(?r)\b(?:was|were|is|are|been|being),?\s{_ADVERBS}(?:nominated\sand\s)?$", regex.IX)
_TO_COME = regex.compile(  # "to be moved by" is the notice of a motion, but "BE" may be initials
    rf"(?r)\b(?:(?-i:be)|(?:to|will|shall)\sbe)\s{_ADVERBS}$", regex.IX
)
_ARTICLE = regex.compile(  # makes an adjective of the verb: "the proposed decision"
    r"(?r)(?:\b(?:[Tt]he|[Aa]n?|[Aa]ny|[Nn]o|its|their|[Tt]hese|those|of|for|to|on|in|with|new|newly)|\w['’]s)\s$"
)
_AGENT_NEXT = regex.compile(r"\s?:|\sby\b", regex.IX)
# "Moved" or "seconded" where it has nothing to do with a motion.
_OTHER_SENSE = regex.compile(
    r"""
      moved \s (?: on | onto | into | away | out | forward | back   # "moved on"
                 | up | down | off | closer | house | here | there  # "moved house"
                 | from(?!\sthe\schair)                             # "moved from reserves", not "moved from the Chair"
                 | to\s(?:the|an?|item|agenda|(?-i:\p{Lu}\p{Ll})|\d) )\b  # "moved to item 5", not "moved to refuse"
    | moved \s [^.]{0,40}? \b(?:up|down)\sthe\sagenda               # "moved item 5 up the agenda"
    | moved \s(?:the|an?)\s (?!motion|amendment|recommend|propos|resol)  # not "moved an amendment to the plan"
      \w{2,20}\s (?:to\sthe(?!\svote)|from|into|back|off)\b         # "moved the bench to the green"
    | moved \s a\spoint\sof\sorder                                  # "moved a point of order"
    | seconded \s (?: to\s(?:(?:the|an?)\b|(?-i:\p{Lu}\p{Ll}))      # "seconded to Housing", not "seconded to refuse"
                    | from\s(?!the\schair) )                        # "seconded from the police"
    """,
    regex.IX,
)


class MoveCue(NamedTuple):
    """A word for moving or seconding.

    Attributes:
        start, end: Its offsets.
        word: The word, in lower case.
        seconds: Whether it is about the seconder, and not the mover.
        form: Its part of speech.
        passive: Whether it follows "was" or "been".
    """

    start: int
    end: int
    word: str
    seconds: bool
    form: CueForm
    passive: bool


@lru_cache(maxsize=2048)  # the outline, the decisions, the debate and the checks all ask for the same text
def find_move_cues(text: str) -> tuple[MoveCue, ...]:
    """Return the cues of a paragraph, without those that it denies, announces for later or uses in another sense."""
    if not contains_any(text.lower(), _STEMS):
        return ()
    cues: list[MoveCue] = []
    skipped = -1  # the end of a cue that is denied or to come: "was not moved and seconded"
    for match in _CUE.finditer(text):
        is_to_come = _TO_COME.match(text, max(0, match.start() - MAX_CHARS_BEFORE_CUE), match.start())
        if text[max(skipped, 0) : match.start()] in (" and ", " or ") or is_to_come or is_denied(text, match.start()):
            skipped = match.end()
        elif not _has_other_sense(match):
            cues.append(_cue(match))
    return tuple(cues)


def find_seconder_cues(text: str) -> list[MoveCue]:
    """Return the cues for a seconder, without those that may mean something else or only refer back."""
    cues = find_move_cues(text) if contains_any(text.lower(), _SECONDER_STEMS) else ()
    return [cue for cue in cues if cue.seconds and cue.form in ("verb", "label")]


def stand_ins(text: str, start: int, end: int) -> list[MoveCue]:
    """Return the words between two offsets that name a mover only if a seconder follows: "approved by", "motion of"."""
    return [_cue(match) for match in _STAND_IN.finditer(text, start, end) if not is_denied(text, match.start())]


def _cue(match: regex.Match[str]) -> MoveCue:
    role, _, form = (match.lastgroup or "").partition("_")
    passive = _PASSIVE.match(match.string, max(0, match.start() - MAX_CHARS_BEFORE_CUE), match.start()) is not None
    return MoveCue(*match.span(), match.group().lower(), role == "seconder", cast("CueForm", form), passive)


def _has_other_sense(match: regex.Match[str]) -> bool:
    text = match.string
    start, end = match.span()
    if match.lastgroup == "seconder_label":
        return text.endswith((" a ", " no ", "No "), 0, start) and not _AGENT_NEXT.match(text, end)
    if match.lastgroup not in ("mover_verb", "seconder_verb", "seconder_synonym") or _AGENT_NEXT.match(text, end):
        return False
    is_adjective = _ARTICLE.match(text, max(0, start - MAX_CHARS_BEFORE_CUE), start) is not None
    return is_adjective or _OTHER_SENSE.match(text, start) is not None
