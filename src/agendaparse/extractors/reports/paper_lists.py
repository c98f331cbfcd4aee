"""Read the lists of appendices and background papers of a report."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby, takewhile

from agendaparse.document import Block, Line
from agendaparse.document.rows import follows_below
from agendaparse.extractors.reports.flow_blocks import has_all_lines, rows_of, working_copy
from agendaparse.extractors.reports.label_lists import listed_entries
from agendaparse.extractors.reports.list_tables import names_columns
from agendaparse.extractors.reports.sections import LabelledValue, ReportSection
from agendaparse.extractors.reports.signatures import starts_signature
from agendaparse.extractors.reports.structure import ListedPaper
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.appendices import cited_appendices, read_appendix
from agendaparse.grammar.reports.headings import is_sentence
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.reports.main_words import subjects_of
from agendaparse.grammar.reports.paper_lists import (
    AFTER_LIST,
    LEAD_IN,
    NONE_LISTED,
    attached_name,
    describes_list,
    is_appendix_entry,
    is_coded,
    lists_nothing,
    names_contact,
    names_the_law,
    split_appendix_entries,
    starts_with_appendix_word,
)
from agendaparse.grammar.text import fold, join_lines

_URL = regex.compile(r"(?:https?://|www\.)\S+")
_BEFORE_ADDRESS = regex.compile(r",? available (?:online )?(?:at|from)$", regex.IGNORECASE)
_REMARK = regex.compile(r"\((?!https?:|www\.)[^()]{1,80}\)")  # on the paper above: "(Cabinet, 4 May 2031)"
_VERB = regex.compile(r"\b(?:is|are|have been)\b", regex.IGNORECASE)
_SENTENCE_WORDS = 12
_MAX_NAME_WORDS = 40
_MIN_HANGING_PT = 18.0  # from an entry to the second line of its title
_MAX_LINE_STEP = 1.5  # in line heights, between the lines of one entry
_MAX_NONE_WORDS = 3  # a longer way to say "None" is kept in the body


def find_appendices(
    labels: Sequence[LabelledValue], sections: Sequence[ReportSection]
) -> tuple[list[str], list[Block]]:
    """Return the names of the appendices, and the blocks in their list that are not entries."""
    names: list[str | None] = []
    rest: list[Block] = []
    for entry in labels:
        if entry.kind == "appendices":
            names.extend(map(attached_name, split_appendix_entries(listed_entries(entry))))
    for section in sections:
        if section.kind == "appendices":
            names.extend(_listed_appendices(section, rest))
        elif section.kind == "background_papers":
            names.extend(attached_name(block.text) for block in _appendices_among_papers(section, sections))
    if not any(names):
        names.extend(attached_name(block.text) for section in sections for block in _unheaded_list(section))
        names.extend(map(_appendix_under_label, sections))
    unique: dict[str, str] = {}
    for name in filter(None, names):
        unique.setdefault(fold(name), name)
    return list(unique.values()), rest


def find_background_papers(
    labels: Sequence[LabelledValue], sections: Sequence[ReportSection]
) -> tuple[list[ListedPaper], list[Block]]:
    """Return the background papers, and the blocks in their list that are not entries."""
    papers = _PaperList()
    for entry in labels:
        if entry.kind == "background_papers":
            for block, text in zip(entry.blocks, entry.texts, strict=True):
                papers.add(block, block.text if text == block.full_text else text)  # without its number or bullet
    for section in sections:
        if section.kind == "background_papers":
            papers.add_section(section, _appendices_among_papers(section, sections))
    return papers.found, papers.rest


def _listed_appendices(section: ReportSection, rest: list[Block]) -> Iterator[str]:
    """The appendices under a heading, in lines or in a table. Other blocks are added to `rest`."""
    groups = _with_wrapped_lines(list(_entries(section, rest)))
    named = [group for group in groups if _is_named(group)]
    any_called_appendix = any(starts_with_appendix_word(group[0].text) for group in named)
    for group in groups:
        first = group[0]
        in_table = first.position.grid == "list"
        text = " ".join(block.text if _is_appendix(block) else block.full_text for block in group).strip()
        is_named = _is_named(group)
        listed = in_table or is_named or (first.label is not None and not _annotates(first, named))
        is_other_text = any_called_appendix or _heads_codes(first, named) or len(text.split()) > _MAX_NAME_WORDS
        unlisted = is_other_text and not listed
        is_lead_in = LEAD_IN.fullmatch(text) is not None and not is_appendix_entry(text)
        if unlisted or is_lead_in or _is_remark_and_not_entry(first, text, listed=listed):
            rest.extend(group)
            continue
        names = [
            name
            for name in map(attached_name, split_appendix_entries([text]) if listed else [text])
            if name is not None
        ]
        if not names and len(group) == 1 and not in_table:  # a "No" in a column of its own needs no keeping
            rest.extend(group)
        yield from names


def _is_named(entry: Sequence[Block]) -> bool:
    """Whether an entry starts with a word such as "Appendix", or with a code, and has more than that."""
    text = " ".join(block.text for block in entry)
    has_code = is_coded(entry[0].text) or is_coded(text)
    return " " in text and (has_code or starts_with_appendix_word(text))


def _heads_codes(block: Block, named: Sequence[Sequence[Block]]) -> bool:
    """Whether a line without a code is a subheading among entries that have one: "Harbour (H) Appendices"."""
    return bool(named) and (block.visibly_emphasised or "appendices" in subjects_of(block.text))


def _annotates(block: Block, named: Sequence[Sequence[Block]]) -> bool:
    """Whether a bullet or a numbered heading is a remark or a subheading among entries that have names."""
    if not named:
        return False
    if block.bullet:
        return len(named) > 1 or not named[0][0].bullet
    return block.visibly_emphasised and not named[0][0].visibly_emphasised


def _with_wrapped_lines(entries: Sequence[list[Block]]) -> list[list[Block]]:
    """Join to each entry the rest of its title, where that is a paragraph of its own under the first line."""
    joined: list[list[Block]] = []
    for entry in entries:
        if joined and len(entry) == 1 and _continues_entry(entry[0], joined[-1]):
            joined[-1] = [*joined[-1], *entry]
        else:
            joined.append(entry)
    return joined


def _continues_entry(block: Block, entry: Sequence[Block]) -> bool:
    if block.label or block.position.grid or _is_named([block]) or not _is_named(entry):
        return False
    is_hanging = block.left > entry[0].left + _MIN_HANGING_PT
    return (is_hanging or not block.text[:1].isupper()) and follows_below(entry[-1], block, _MAX_LINE_STEP)


def _unheaded_list(section: ReportSection) -> list[Block]:
    """The lines such as "Appendix A - Map" that end a section of the body, whatever its heading is."""
    blocks = reversed(section.blocks if section.kind in ("body", "contacts", "implication") else ())
    entries = list(takewhile(lambda block: is_appendix_entry(block.text), blocks))[::-1]
    return entries if len(entries) > 1 or len(section.items) == 1 else []


def _appendix_under_label(section: ReportSection) -> str | None:
    """The entry that a first line such as "Appendix A:" makes with the title below it; None for any other section."""
    lines = [block.text for block in (section.heading, *section.blocks) if block is not None]
    if len(lines) < 2 or not lines[0].endswith(":"):
        return None
    label, title = lines[:2]
    appendix = read_appendix(label)
    if appendix is None or appendix.title or title.endswith((".", ":")):
        return None
    return f"{label} {title}"


def _is_remark_and_not_entry(first: Block, text: str, *, listed: bool) -> bool:
    long = len(text.split()) > _SENTENCE_WORDS and text.endswith(".")
    return long and first.label is None and (not listed or _VERB.search(text) is not None)


def _is_appendix(block: Block) -> bool:
    """Whether a numbered or bulleted entry is an appendix: "Appendix A - Map"."""
    return block.label is not None and read_appendix(block.text) is not None


def _appendices_among_papers(papers: ReportSection, sections: Sequence[ReportSection]) -> list[Block]:
    """The report's own appendices among its background papers. They need no number if the heading names both lists.

    Under "Background papers" alone, they are an earlier report's, unless this report cites one and has no other list.
    """
    title = papers.title or ""
    if "appendices" in subjects_of(title):
        return [block for block in papers.blocks if _is_appendix(block) or is_appendix_entry(block.text)]
    entries = list(filter(_is_appendix, papers.blocks))
    if not entries or "background" not in fold(title):
        return entries
    if any(section.kind == "appendices" for section in sections):
        return []
    cited = cited_appendices(block.text for section in sections if section is not papers for block in section.blocks)
    return [] if cited.isdisjoint(cited_appendices(block.text for block in entries)) else entries


def _entries(section: ReportSection, rest: list[Block]) -> Iterator[list[Block]]:
    """The entries of a list; blocks side by side are one entry. "None" ends the list, and what follows is `rest`."""
    rows = list(rows_of(section.blocks))
    end = next((index for index, row in enumerate(rows) if _ends_list(row, rows[index + 1 : index + 2])), len(rows))
    start = next((index for index, row in enumerate(rows) if not _introduces_list(row, section)), len(rows))
    if start < end and len(rows[start]) == 1 and NONE_LISTED.fullmatch(rows[start][0].text):
        end = start
        (none,) = rows.pop(start)
        if none.word_count > _MAX_NONE_WORDS and section.kind == "background_papers":
            rest.append(none)
    rest.extend(block for row in rows[end:] for block in row)
    for row in rows[:end]:
        entries = [row] if len({block.position.row_index for block in row}) > 1 else [[block] for block in row]
        yield from (entry for entry in entries if not NONE_LISTED.fullmatch(" ".join(block.text for block in entry)))


def _ends_list(row: Sequence[Block], following: Sequence[Sequence[Block]]) -> bool:
    """Whether a row starts what follows a list: a closing phrase, a signature, or the label of another field."""
    first = row[0]
    below = following[0][0] if following else None
    if AFTER_LIST.match(first.text) or starts_signature(first, below):
        return True
    return first.label is None and first.word_count > 1 and label_field(first.text) in ("wards", "key_decision")


def _introduces_list(row: Sequence[Block], section: ReportSection) -> bool:
    """Whether a row comes before the entries: the law that requires the list, or the names of its columns."""
    if section.kind != "background_papers":
        return False
    return names_the_law(row[0].text) or describes_list(row[0].text) or _is_column_header(row)


def _is_column_header(row: Sequence[Block]) -> bool:
    texts = [[s.text for s in block.lines[0].segments] if len(block.lines) == 1 else [block.text] for block in row]
    return names_columns([text for block_texts in texts for text in block_texts])


@dataclass
class _PaperList:
    """Collects background papers, and in `rest` the blocks among them that are not papers."""

    found: list[ListedPaper] = field(default_factory=list)
    rest: list[Block] = field(default_factory=list)

    def add_section(self, section: ReportSection, appendices: Sequence[Block]) -> None:
        own = set(map(id, appendices))
        has_header = False  # then only the first column is the title; the others say where the paper is kept
        is_below_entries = False  # of a table, or of a list with numbers or bullets
        above: Block | None = None
        for entry in _entries(section, self.rest):
            first, *others = entry
            is_entry = bool(others or first.label) or first.position.grid == "list"
            is_below_entries = is_below_entries or is_entry
            if is_below_entries and not is_entry and _is_closing_note(first):
                self.rest.append(first)
            elif _is_column_header(entry):
                has_header = True
            elif others:
                self.add(first, first.full_text if has_header else " ".join(block.full_text for block in entry))
                if self.rest and self.rest[-1] is first:
                    self.rest.extend(others)
            elif self.found and _links_paper(first, above):
                self._add_link(first)
            elif id(first) not in own:
                for part, text in _split_papers(first):
                    self.add(part, text)
            above = first

    def add(self, block: Block, text: str) -> None:
        text = text.strip()
        if not text or names_the_law(text):
            return
        if lists_nothing(text):
            if len(text.split()) > _MAX_NONE_WORDS:
                self.rest.append(block)
        elif (not block.label and LEAD_IN.fullmatch(text)) or names_contact(text) or describes_list(text):
            self.rest.append(block)
        elif self.found and not block.links and _REMARK.fullmatch(text):
            above = self.found[-1]
            self.found[-1] = ListedPaper(f"{above.title} {text}", above.url, [*above.sources, *block.sources])
        else:
            self._add_paper(block, text)

    def _add_link(self, block: Block) -> None:
        """Give the last paper the address of a link, whose own words stay in the body."""
        paper = self.found[-1]
        self.found[-1] = ListedPaper(paper.title, paper.url or next(iter(block.links), None), paper.sources)
        self.rest.append(block)

    def _add_paper(self, block: Block, text: str) -> None:
        """Add a paper with its link or printed address. An address on its own belongs to the paper above it."""
        links = [link for link in block.links if not link.startswith("mailto:")]
        url = links[0] if len(links) == 1 else None
        printed = _URL.search(text) if len(links) < 2 else None
        if printed is not None:
            url = url or printed.group().rstrip(").,>")
            title = f"{text[: printed.start()].rstrip(' -–:(<')} {text[printed.end() :].lstrip(' )>.')}".strip()
            if fold(title) in ("", "link") and self.found and self.found[-1].url is None:
                above = self.found[-1]
                self.found[-1] = ListedPaper(above.title, url, [*above.sources, *block.sources])
                return
            text = _BEFORE_ADDRESS.sub("", title) or text
        for index, above in enumerate(self.found if url else ()):
            if above.url is None and above.title == text.removeprefix("Link: "):  # the links are listed separately
                self.found[index] = ListedPaper(above.title, url, [*above.sources, *block.sources])
                return
        self.found.append(ListedPaper(text, url, block.sources))


def _links_paper(block: Block, above: Block | None) -> bool:
    """Whether an underlined line without a number is the link to the plain, numbered entry above it."""
    if above is None or above.kind != "list_item" or above.underlined or above.links or above.text.endswith(":"):
        return False
    return block.underlined and block.label is None and not block.bullet and not _URL.search(block.text)


def _is_closing_note(block: Block) -> bool:
    """Whether a paragraph is a sentence that gives no paper's address."""
    if block.links or _URL.search(block.text):
        return False
    return is_sentence(block.text) or _is_remark_and_not_entry(block, block.text, listed=True)


def _split_papers(block: Block) -> list[tuple[Block, str]]:
    """Split a paragraph that names several papers: at lines with different links, or at semicolons."""
    if len(block.links) > 1:  # semicolons would not show which link belongs to which paper
        return _split_at_links(block) or [(block, block.text)]
    *earlier, last = (text.strip() for text in block.text.split(";"))
    are_titles = all(len(text.split()) > 1 for text in (*earlier, last))  # but not "Harbour Survey; 2029"
    if not earlier or not are_titles:
        return [(block, block.text)]
    return [*((block, text.rstrip(".")) for text in earlier), (block, last)]


def _split_at_links(block: Block) -> list[tuple[Block, str]]:
    """A paper for each run of lines with the same link; none unless every line is wholly one link."""
    if len(block.lines) < 2 or not has_all_lines(block) or None in map(_link_of, block.lines):
        return []
    found: list[tuple[Block, str]] = []
    for link, group in groupby(block.lines, key=_link_of):
        lines = list(group)
        part = working_copy(replace(block.sources[0], lines=lines, links=(link,) if link else ()))
        found.append((part, join_lines([line.text for line in lines])))
    return found


def _link_of(line: Line) -> str | None:
    """The link that covers all the words of a line."""
    links = {run.link for run in line.runs if run.text.strip()}
    return links.pop() if len(links) == 1 else None
