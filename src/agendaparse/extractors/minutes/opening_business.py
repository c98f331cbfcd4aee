"""Find the business that is minuted above the first heading, such as a visitor's talk before the agenda was taken."""

from collections.abc import Sequence
from itertools import groupby

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.outline import Outline, OutlineItem
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.decisions.predicates import SPEECH_VERB
from agendaparse.grammar.sentences import sentences

MIN_PARAGRAPH_WORDS = 8
MIN_BUSINESS_WORDS = 40  # where there is no record; fewer are usually a welcome or a word of thanks

_FORMALITY = regex.compile(
    r"""\b(?:
      apolog\w+ | absent | (?:was|were)\s(?:also\s)?(?:present|in\sattendance) | quor(?:um|ate)
    | members?\sof\sthe\s(?:public|press)\s(?:was|were|attended|present|in)
    | chaired | presided | (?:took|in)\sthe\schair
    | (?:minutes|notes)\sof | these\sminutes | held\s(?:on|at|in|remotely|online|via|their|its)
    | webcast\w* | (?:live[\s-]?)?streamed | filmed | recorded | evacuation | fire\salarm
    | welcom\w+ | thank(?:ed|s) | (?:tele|micro)?phones | remote\smeetings?
    )\b""",
    regex.IX,
)
_REPORTS = regex.compile(rf"\b{SPEECH_VERB}\b", regex.VERBOSE)
_FRONT_MATTER = (RoleName.TITLE, RoleName.ATTENDANCE_LABEL, RoleName.ATTENDANCE, RoleName.VALUE, RoleName.TABLE)
_RECORDS = (RoleName.DECISION, RoleName.MOTION, RoleName.ACTION)


def add_opening_business(outline: Outline) -> None:
    """Move each run of business in the preamble to an item without a title.

    This follows the reading of the title block and the attendance, which need the sentences among that business.
    """
    if not outline.items or not outline.items[0].sources:  # the first item has no heading, so it holds that business
        return
    runs = (list(run) for is_front, run in groupby(outline.preamble, _is_front_matter) if not is_front)
    bodies = (_business_in(run, outline.preamble[-1]) for run in runs)
    found = [OutlineItem(None, body=body, is_opening=True) for body in bodies if body]
    moved = {id(block) for item in found for block in item.body}
    outline.preamble = [block for block in outline.preamble if id(block) not in moved]
    outline.items[:0] = found


def _is_front_matter(block: Block) -> bool:
    """Whether a block is part of the title or the attendance. A visitor's talk may have been taken for a name."""
    is_talk = block.has_role(RoleName.ATTENDANCE) and _business_words(block) >= MIN_BUSINESS_WORDS
    return block.has_role(*_FRONT_MATTER) and not is_talk


def _business_in(run: Sequence[Block], last: Block) -> list[Block]:
    """The blocks from the first paragraph of business to the last, or to the `last` block above the first heading."""
    words = [_business_words(block) for block in run]
    paragraphs = [at for at, count in enumerate(words) if count >= MIN_PARAGRAPH_WORDS]
    if not paragraphs:
        return []
    start = paragraphs[0]
    end = len(run) if run[-1] is last else paragraphs[-1] + 1
    has_record = any(block.has_role(*_RECORDS) for block in run[start:end])
    return list(run[start:end]) if has_record or sum(words[start:end]) >= MIN_BUSINESS_WORDS else []


def _business_words(block: Block) -> int:
    """Count the words of a paragraph of narrative, except greetings and how the meeting was held or attended."""
    if block.word_count < MIN_PARAGRAPH_WORDS:
        return 0
    business = [sentence for _, sentence in sentences(block.text) if not _FORMALITY.search(sentence)]
    is_account = any(is_narrative(sentence) or _REPORTS.search(sentence) for sentence in business)
    return sum(len(sentence.split()) for sentence in business) if is_account else 0
