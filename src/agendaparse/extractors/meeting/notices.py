"""Standing notices of a front sheet: fire drill, recording, public participation."""

from agendaparse.document import Block
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.line_breaks import Break, Ending, ends_mid_phrase, judge_break, starts_field
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.statements import is_statement

_NOTICE = regex.compile(
    r"""
      fire\s+(?:alarm|drill|exit|bell|evacuation) | \balarm\s+(?:sounds?|is|system)      # If the fire alarm sounds
    | \bevacuat | \bassembly\s+point | \bemergency\s+exit
    | \b(?:record(?:ed|ing|ings)|film(?:ed|ing)|webcast(?:ing)?|broadcast               # The meeting may be filmed
          |live[\s\-]?stream(?:ed|ing)?|photograph(?:s|ed|y|ing)?)\b
    | \bpublic\s+(?:participation|speaking|questions?|forum|session|gallery)\b
    | \b(?:public|residents|electors|press)\b[^.]{0,90}                               # The public are welcome to attend
      \b(?:welcome|attend|speak|ask|observe|address|register|invited|entitled|seats?)\b
    | \bwish(?:es|ing)?\s+to\s+(?:speak|address|ask|attend|film|record)\b | \bseats?\s+for\s+the\s+public\b
    | \bmobile\s+(?:phones?|devices?|telephones?)\b | \bhearing\s+(?:loop|aid) | \bwheelchair\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NO_NOTICE = regex.compile(
    r"""
    \b(?: exempt\s+items? | exempt\s+information | schedule\s+12a | public\s+bodies        # the exclusion of the public
        | likely\s+(?:not\s+)?to\s+be\s+open | be\s+excluded | not\s+be\s+open
        | summoned | hereby\s+give\s+notice | to\s+transact | following\s+business          # the summons
        | different\s+format | large\s+print
    )\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_INVITATION = regex.compile(r"\b(?:invited|welcome)\b")
_OCCASION = regex.compile(  # but not "Clerk to the Council" or "Council Chamber"
    rf"""(?: an? | the | on | at | in | to\ be ) \                                      # "a meeting about the pier"
       | (?: (?!(?:to|of|for)\ ) \S++ \  ){{0,8}} (?: meeting | {BODY_NOUN} ) \b        # "Annual Meeting"
         (?! \ (?:chamber|room|office|house) )
    """,
    regex.IX,
)
MIN_WORDS = 5


def _is_sentence(text: str, below: Block | None) -> bool:
    """Whether a text is no heading and is not cut short. "The meeting will be filmed" needs no full stop."""
    if text.rstrip(" )”\"'*").endswith((".", "!", ":")):
        return True
    if below is not None and _continues(text, below):
        return False
    return is_statement(text) and not ends_mid_phrase(text, Ending.VERB)


def _continues(text: str, below: Block) -> bool:
    """Whether a block is the rest of a text. An invitation may display its meeting or date on a line of its own."""
    if below.label is not None:
        return False
    if judge_break(text, below.text) >= Break.LOWER_CASE:
        return True
    if not _INVITATION.search(text) or is_statement(below.text) or starts_field(below.text):
        return False
    return _OCCASION.match(below.text) is not None or starts_with_date(below.text)


def notices_of(front: FrontMatter) -> list[tuple[str, Block]]:
    """The notices around the items, each with its block."""
    found: list[tuple[str, Block]] = []
    for lines in front.blocks:
        block = lines[0].sources[0]
        text = block.text
        if len(text.split()) < MIN_WORDS or not _is_sentence(text, front.after(lines[-1])):
            continue
        if text.startswith("(") or not _NOTICE.search(text) or _NO_NOTICE.search(text):
            continue
        found.append((f"{block.label} {text}" if block.label and block.label[0].isalnum() else text, block))
    return found
