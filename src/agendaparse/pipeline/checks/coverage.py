"""Coverage: how much of the printed text the typed records hold. `Section.blocks` does not count.

The check compares text, not citations: a record may cite a block and still leave most of its words out.
"""

from collections.abc import Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet
from functools import cached_property, lru_cache
from itertools import filterfalse
from typing import NamedTuple

from agendaparse.diagnostics import Severity
from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.source_roles import SourceRoles
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, WEEKDAYS, find_dates, find_times
from agendaparse.grammar.meetings.venues import ONLINE
from agendaparse.grammar.names.titles import ANY_TITLE, CLLRS
from agendaparse.grammar.numbers.pages import is_page_count, parse_pages_cell
from agendaparse.grammar.text import lower_case_words, words_in
from agendaparse.grammar.values import ONES, TENS, has_digits, parse_int
from agendaparse.models import AgendaPack
from agendaparse.models.section import FRONT_KINDS, SectionKind
from agendaparse.models.texts import texts_in
from agendaparse.split import Paper

MIN_PAIR_SHARE = 0.55  # share of a block's word pairs that must be in the result
MIN_CAPITALISED_SHARE = 0.6  # of the words in a list of names
MAX_LABEL_WORDS = 2  # a longer label may include names
# Coverage below these shares is low. A front sheet has notes for the public, and a letter its greetings, that are no
# records. The same allowance is made wherever few words are lost.
MIN_COVERAGE = 0.5
MIN_COVERAGE_WITH_NOTES = 0.3
MIN_COVERAGE_BY_KIND = {"minutes": 0.7, **dict.fromkeys(FRONT_KINDS, MIN_COVERAGE_WITH_NOTES)}
FEW_WORDS = 100
MIN_PROSE_WORDS = 12  # in lower case, which a title or a list of names does not have
QUOTED_WORDS = 8
MAX_OPENING_LINE_WORDS = 25  # a longer line of a title or an attendance list may also record some business

# Words that only say what a value is. In the result, the name of a field does that.
_LEAD_INS = regex.compile(
    rf"""\b(?:
        minutes|meeting|held|above                                # Minutes of the meeting held on
        |regular|special|annual|(?:extra)?ordinary                # Special meeting
        |commenc\w+|start\w*|clos\w+|conclud\w+|finish\w*|ended   # The meeting closed at
        |time|date|dated|despatched|published|next                # Date of next meeting
        |tel(?:ephone)?|e-?mail|ask\ for|direct\ dial|ext(?:ension)?  # Direct dial
        |present|members?|(?-x:{CLLRS})|chair\w*                  # Members present
        |apologies|absence|received|tendered|given                # Apologies for absence were received from
        |you|are|hereby|summoned|attend                           # You are hereby summoned to attend
        |was|were|be|at|on|as|of|the|and|to|from|for|a|in
    )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
_USUAL_ITEM = regex.compile(
    r"""(?:to\ \w{3,12}\ (?:the\ |any\ )?)?(?:
        (?:any\ other|urgent)\ business|matters\ arising          # Any other business
        |minutes(?:\ of\ the\ (?:last|previous)\b|$)              # Minutes of the last meeting
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_ORDINAL = regex.compile(r"\d+(?:st|nd|rd|th)")  # the day of a date that continues on the next line
_NOT_ONLY_NUMBERS = regex.compile(r"[\p{L}:]|\d[/.\-]\d+[/.\-]\d")  # a word, a time or a numeric date
_DATE_AND_TIME_WORDS = frozenset(
    words_in(" ".join((*MONTHS, *WEEKDAYS)).casefold())
    + "a am ask by day dial direct dydd e h hanner hours hrs m mail midday midnight noon nos o p pm s y".split()
)
_OPENING_ROLES = (RoleName.TITLE, RoleName.ATTENDANCE_LABEL, RoleName.ATTENDANCE)
_BEFORE_NAME = regex.compile(rf"\b(?:{ANY_TITLE}|(?i:also|attend\w+|absent|officers?|others?))\b")
_ONLINE = regex.compile(rf"\b{ONLINE}\b", regex.IGNORECASE)
_LOWER_CASE_FACTS = frozenset((*ONES, *TENS, "arrived", "late", "left", "resigned"))
_OWN_INITIALS = regex.compile(  # "Eve Fir (EF)"
    r"\b(?P<name>(?P<first>\p{Lu})\S{1,30} (?P<last>\p{Lu})\S{1,30}) \(?(?P=first)(?P=last)\p{Ll}?\b"
)
_BOILERPLATE_ROLES = (RoleName.CLOSING, RoleName.AGENDA_HEADING, RoleName.COLUMN_HEADING)


class Coverage(NamedTuple):
    """The number of words in a paper that should have records, and how many of them no record holds."""

    words: int = 0
    unclaimed: int = 0

    @property
    def share(self) -> float | None:
        """The share of the words that records hold; None if there are no words."""
        return round(1 - self.unclaimed / self.words, 3) if self.words else None

    def is_low(self, kind: SectionKind = "other") -> bool:
        """Whether so much of a pack, or of a paper of some kind, is lost that a person should check the result."""
        usual = MIN_COVERAGE_WITH_NOTES if self.unclaimed < FEW_WORDS else MIN_COVERAGE
        return self.words - self.unclaimed < MIN_COVERAGE_BY_KIND.get(kind, usual) * self.words


def total_coverage(coverages: Sequence[Coverage]) -> Coverage:
    """The coverage of several papers together."""
    return Coverage(sum(coverage.words for coverage in coverages), sum(coverage.unclaimed for coverage in coverages))


def check_coverage(pack: AgendaPack, papers: Iterable[Paper], roles: SourceRoles, ctx: Context) -> list[Coverage]:
    """Return the coverage of each paper, and add `unclaimed-text` for those with blocks that no record holds.

    It is a warning if the coverage of the paper, or of the whole pack, is low. A front sheet may be mostly notices for
    the public, so there the lost text must also look like agenda items. In minutes, a few paragraphs of prose are lost
    business, however long the rest is.
    """
    index = RecordIndex(pack)
    measured = [(paper, *_measure(paper, index, roles)) for paper in papers]
    coverages = [Coverage() if paper.kind == "other" else coverage for paper, coverage, _ in measured]
    is_pack_low = total_coverage(coverages).is_low()
    for (paper, coverage, lost), counted in zip(measured, coverages, strict=True):
        if not lost:
            continue
        business = _lost_business(lost) if paper.kind == "minutes" else []
        quoted = business[0] if business else max(lost, key=lambda block: block.word_count)
        start = " ".join(quoted.text.split()[:QUOTED_WORDS])
        noun = "paper" if paper.kind == "other" else paper.kind.replace("_", " ")
        name = f"{noun} {paper.title!r}" if paper.title else noun
        message = f"{coverage.unclaimed} words of the {name} are in no typed record: “{start} …”"
        counts = {"unclaimed": coverage.unclaimed, "words": coverage.words}
        lowers_pack = is_pack_low and counted.unclaimed > (1 - MIN_COVERAGE) * counted.words
        is_serious = (lowers_pack or counted.is_low(paper.kind)) and (paper.kind not in FRONT_KINDS or _has_items(lost))
        severity: Severity = "warning" if is_serious or business else "info"
        ctx.add_diagnostic("unclaimed-text", message, business or lost, counts=counts, severity=severity)
    return coverages


def _lost_business(lost: Sequence[Block]) -> list[Block]:
    """The paragraphs of prose among some lost blocks; none if they have only a few words."""
    prose = [block for block in lost if sum(map(str.islower, block.text.split())) >= MIN_PROSE_WORDS]
    return prose if sum(block.word_count for block in prose) >= FEW_WORDS else []


def _has_items(blocks: Sequence[Block]) -> bool:
    """Whether blocks continue a numbered list, or have a title that nearly every agenda has."""
    numbers = (number for block in blocks if (number := parse_int((block.label or "").rstrip(".)"))))
    return next(numbers, 1) > 1 or any(_USUAL_ITEM.match(block.text) for block in blocks)


def _measure(paper: Paper, index: RecordIndex, roles: SourceRoles) -> tuple[Coverage, list[Block]]:
    """The coverage of a paper, and its blocks that no record holds."""
    if paper.kind == "appendix":  # only its tables become records
        return Coverage(), []
    blocks = [block for block in paper.blocks if block.text and not _is_boilerplate(block, roles.of(block))]
    missing = index.lacks({block.text for block in blocks})
    lost = [block for block in blocks if block.text in missing]
    if paper.kind in FRONT_KINDS:
        lost = [block for block in lost if not index.holds_page_range(block.text)]
    if paper.kind == "minutes":
        lost = [block for block in lost if not is_page_count(block.text)]
        lost = [block for block in lost if not _was_read(block, roles.of(block), index)]
    return Coverage(sum(block.word_count for block in blocks), sum(block.word_count for block in lost)), lost


def _was_read(block: Block, role: Role | None, index: RecordIndex) -> bool:
    """Whether a short line of the title or the attendance gave all its facts: "Present: the clerk, Ms Eve Fir"."""
    if role is None or role.name not in _OPENING_ROLES or block.word_count > MAX_OPENING_LINE_WORDS:
        return False
    return index.holds_opening_facts(block.text)


def _is_boilerplate(block: Block, role: Role | None) -> bool:
    """Whether a block says no more than the name of a field does: "In attendance", "The meeting closed"."""
    name = role.name if role else None
    is_label = name is RoleName.ATTENDANCE_LABEL or block.text.endswith(":")
    return name in _BOILERPLATE_ROLES or (is_label and len(words_in(block.text)) <= MAX_LABEL_WORDS)


class RecordIndex:
    """An index of the text in a pack's records.

    Pairs of neighbouring words are compared, so text is still found after it was joined, split at its label or cleared
    of struck-through words.
    """

    def __init__(self, pack: AgendaPack) -> None:
        """Index every text of the pack."""
        self._minutes = pack.minutes
        self._page_ranges = {(item.pages.first, item.pages.last) for item in pack.agenda if item.pages}
        self._texts = set(texts_in(pack))
        self._pairs: set[int] = set()
        self._words: set[str] = set()
        for text in self._texts:
            words = lower_case_words(text)
            self._words.update(words)
            if len(words) > 1:
                self._pairs.update(_pairs_of(words))

    def lacks(self, texts: AbstractSet[str]) -> set[str]:
        """Return the texts that no record holds."""
        return {text for text in texts - self._texts if not self._holds(text)}

    def holds_page_range(self, text: str) -> bool:
        """Whether a text has the page range of an agenda item, and nothing else that the records lack."""
        found = parse_pages_cell(text)
        if found is None or (found.first, found.last) not in self._page_ranges:
            return False
        return self._holds(f"{text[: found.start]} {text[found.end :]}")

    def holds_opening_facts(self, text: str) -> bool:
        """Whether a text has names or numbers, and all are in the details or the attendance of some minutes."""
        text = _OWN_INITIALS.sub(r"\g<name>", text)
        if self._has_remote_attendee:  # the status stands for "via Teams"
            text = _ONLINE.sub(" ", text)
        words = words_in(_BEFORE_NAME.sub(" ", _without_values(text)))
        facts = {word.casefold() for word in words if not word.islower() or word in _LOWER_CASE_FACTS}
        return bool(facts) and facts <= self._opening_words

    @cached_property
    def _has_remote_attendee(self) -> bool:
        return any(entry.status == "virtual" for minutes in self._minutes for entry in minutes.attendance)

    @cached_property
    def _opening_words(self) -> set[str]:
        """The words of the minutes outside their items. A name in a minute's text does not make it an attendee."""
        openings = (minutes.model_copy(update={"items": ()}) for minutes in self._minutes)
        return {word for opening in openings for text in texts_in(opening) for word in lower_case_words(text)}

    def _holds(self, text: str) -> bool:
        words = lower_case_words(text)
        if self._holds_words(words):
            return True
        if _NOT_ONLY_NUMBERS.search(text) is None or not self._may_hold_values(words):
            return False
        rest = _without_values(text)
        if rest == text:
            return self._holds_names(text)
        words = lower_case_words(rest)
        words = [word for word in words if word not in _DATE_AND_TIME_WORDS and not _ORDINAL.fullmatch(word)]
        return self._holds_words(words) or self._holds_names(rest)

    def _holds_words(self, words: list[str]) -> bool:
        if len(words) < 2:
            return not words or words[0] in self._words
        return sum(map(self._pairs.__contains__, _pairs_of(words))) >= MIN_PAIR_SHARE * (len(words) - 1)

    def _may_hold_values(self, words: list[str]) -> bool:
        """Whether a text could pass without its dates, times and lead-ins. This is much cheaper than finding them."""
        remaining = list(filterfalse(_is_part_of_value, words))
        unknown = len(remaining) - sum(map(self._words.__contains__, remaining))
        if not unknown:
            return True
        if unknown > (1 - MIN_PAIR_SHARE) * len(words):
            return False
        found = sum(map(self._pairs.__contains__, _pairs_of(remaining)))
        best_case = found + 2 * sum(map(has_digits, words))  # a number that is no date stays, and is in two pairs
        return best_case >= MIN_PAIR_SHARE * (len(remaining) - 1)

    def _holds_names(self, text: str) -> bool:
        """Whether a text is mostly capitalised words that are all in the result: a list of people, each a record."""
        words = words_in(text)
        capitalised = sum(word[0].isupper() for word in words)
        return capitalised >= MIN_CAPITALISED_SHARE * len(words) and all(w.casefold() in self._words for w in words)


def _pairs_of(words: list[str]) -> Iterator[int]:
    """The hash of each pair of neighbouring words. The pairs themselves would keep every word of a pack in memory."""
    return map(hash, zip(words, words[1:]))  # noqa: B905, RUF007 (`zip` reuses its tuple)


@lru_cache(maxsize=8192)
def _is_part_of_value(word: str) -> bool:
    """Whether a word may be part of a date, a time or a lead-in."""
    return word in _DATE_AND_TIME_WORDS or has_digits(word) or _LEAD_INS.fullmatch(word) is not None


def _without_values(text: str) -> str:
    """Remove dates and times, which the result holds in another form, and their lead-ins."""
    spans = [(found.start, found.end) for found in find_dates(text)]
    spans += [(found.start, found.end) for found in find_times(text)]
    for start, end in sorted(spans, reverse=True):
        text = f"{text[:start]} {text[end:]}"
    return _LEAD_INS.sub(" ", text)
