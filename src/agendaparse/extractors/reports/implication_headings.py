"""Find the subheadings under "Key Implications" where nothing emphasises them.

Subheadings and their texts take turns there. So "Tourism" heads the line below it, whatever its topic, and "None" under
"Financial" is text, although it is as short as a heading.
"""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, Table
from agendaparse.extractors.reports.flow_blocks import Flow, run_in_kind, section_kind_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.headings import count_implications, may_be_acronym, resumes_body
from agendaparse.grammar.reports.nil_values import is_nil_value, names_nobody
from agendaparse.grammar.sentences import has_finite_verb, is_finished, is_unfinished
from agendaparse.grammar.values import has_digits

_TOPIC_KINDS = ("implication", "topic")
_MAX_GROUP_WORDS = 4
_MAX_TOPIC_WORDS = 8
_PHRASE = regex.compile(
    r"""\p{Lu} [^:;.£]* [\w)]           # "Children and Young People"
        (?: : (?<=\b\p{Lu}\w*:) )?      # "Tourism:", but not "Savings include:"
    """,
    regex.VERBOSE,
)


def mark_implication_headings(flow: Flow) -> None:
    """Make headings of the plain subheadings in each list of implications, and text of the lines that they head."""
    for index, group in enumerate(flow):
        if isinstance(group, Block) and _heads_group(group):
            for heading, text in _subheadings(list(_items_under(group, flow, index + 1))):
                _make_heading(heading, group)
                if text.is_plain_text:  # its reader may have taken it for a heading
                    text.kind = "list_item" if text.label else "paragraph"
                    text.bold = False


def _heads_group(block: Block) -> bool:
    return block.word_count <= _MAX_GROUP_WORDS and section_kind_of(block) == "implications"


def _items_under(group: Block, flow: Flow, start: int) -> Iterator[Block | Table]:
    """The items before the next emphasised line or usual part, such as "Appendices None".

    If the first line of plain text is in capitals and the group's heading is not, capitals mark the subheadings.
    """
    has_capitals = False
    for at in range(start, len(flow)):
        item = flow[at]
        if isinstance(item, Block):
            if at == start:
                has_capitals = _is_topic_in_capitals(item) and not group.capitals
            is_other_part = (section_kind_of(item) or run_in_kind(item)) not in (None, *_TOPIC_KINDS)
            if is_other_part or (_stands_out(item) and not has_capitals):
                return
        yield item


def _is_topic_in_capitals(line: Block) -> bool:
    """Whether a line of plain text is one such as "TOURISM", unlike the reference "HB4 - 02"."""
    return line.is_plain_text and _stands_out(line) and not has_digits(line.text)


def _stands_out(line: Block) -> bool:
    """Whether a line is emphasised. The capitals of "ICT" and "NONE" do not count."""
    return line.sources[0].visibly_emphasised and not (may_be_acronym(line.text) or _says_nothing(line.text))


def _subheadings(items: Sequence[Block | Table]) -> Iterator[tuple[Block, Block]]:
    """Each subheading with its first paragraph, as far as "Conclusions". There are none unless one comes first."""
    last_text: Block | None = None
    end = count_implications(
        [(item.text, section_kind_of(item) if isinstance(item, Block) else None) for item in items]
    )
    for at, (above, line, below) in enumerate(zip([None, *items], items, items[1:], strict=False)):
        if line is last_text:
            continue
        is_after_text = not isinstance(above, Block) or _is_complete(above, is_first=above is last_text)
        if is_after_text and isinstance(line, Block) and isinstance(below, Block) and _heads(line, below):
            yield line, below
            last_text = below
        if last_text is None or (at >= end and resumes_body(line.text)):
            return


def _is_complete(paragraph: Block, *, is_first: bool) -> bool:
    """Whether a paragraph has ended. A later one without a full stop may be an entry of an unmarked list."""
    return is_finished(paragraph.text) or ((is_first or paragraph.bullet) and not is_unfinished(paragraph.text))


def _heads(line: Block, below: Block) -> bool:
    """Whether a line heads the next. Two titles are rather a name and a post, unless the first is a usual topic."""
    if not _is_subheading(line) or below.position.follows_in_row or section_kind_of(below) or resumes_body(below.text):
        return False
    is_title = _is_subheading(below) and not below.text.rpartition(" ")[2].islower()  # unlike "Within budget"
    return not is_title or section_kind_of(line) in _TOPIC_KINDS


def _is_subheading(line: Block) -> bool:
    """Whether a line is a usual topic, or any few words that are no statement."""
    if line.label or line.position.grid or line.position.follows_in_row or _says_nothing(line.text):
        return False
    if section_kind_of(line) in _TOPIC_KINDS:
        return True
    return line.word_count <= _MAX_TOPIC_WORDS and bool(_PHRASE.fullmatch(line.text)) and not has_finite_verb(line.text)


def _says_nothing(text: str) -> bool:
    return is_nil_value(text) or names_nobody(text)


def _make_heading(line: Block, group: Block) -> None:
    """In plain text, bold type is the reader's guess, which must not rank one subheading under another."""
    line.kind = "heading"
    if line.is_plain_text:
        line.bold = group.bold
        line.level = group.level
