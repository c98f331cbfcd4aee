"""Each interest of a person once, with what the minutes say about it in their own sentences.

A declaration's fields hold the interest, and whether the member left. Only the sentences show the rest, such as that
the member took no part, or had a dispensation.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.persons import DeclaredInterest
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.tables import Tables
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE
from agendaparse.grammar.sentences import has_open_bracket, sentences
from agendaparse.models.citation import Citation
from agendaparse.tabular.citation import lines_of_row
from agendaparse.tabular.definitions.schema import PART_ID

OPENING_CHARS: Final = 40  # of an interest, by which its sentence is found

_CONDUCT: Final = regex.compile(
    r"""(?ix) \b (?:
      (?: an | his | her | their | of | declared | personal | pecuniary | prejudicial ) \ interests? | dispensation
    | (?: no | not | \w+n['’]t | neither | nor | without | from )                   # did not take any part
      (?: \ \w+ ){0,3} \ (?: part | role | participat\w+ | vot\w+ | present | join\w* | involve\w+ | attend\w* )
    | (?: and | but | s?he | they | to | (?-i:\p{Lu})\w+ ) \ (?-i:abstain)\w*    # not "two abstained", or a roll call
    | (?-i:absent)\w* | recused | the\ (?: \w+\  )? (?: room | chamber | gallery )
    | (?: left | leave | withdr[ae]w | returned | re-?joined | remained | stayed | (?: stepped | stood | sat )\ \w+ )
      (?= \W*$ | [,;] | \ (?: at | for | during | while | whilst | before | from | and ) \b  # not "withdrew her motion"
        | (?: \ to | \ in )? \ the\ (?: \w+\  )? (?: room | chamber | meeting | hall | table ) )
    ) \b"""
)
_LIST_ITEM: Final = regex.compile(r"(?<=\n)|(?<= )(?=•)|(?<=[.;:] )(?=\(?(?:[ivx]{1,4}|[a-z]|\d\d?)\) )")
_PRONOUN: Final = regex.compile(r"(?:\w+ |[^,]{1,60}, )??(?i:s?he|they|his|her|both|neither)\b")
_SAME_INTEREST: Final = regex.compile(r"(?i)\b(?:dispensation|(?:the|this) (?:\S+ )?interest)\b")
_END_OF_NAME: Final = r"(?![\w-])(?! \p{Lu})"  # not "Elm Road"
_SOMEBODY: Final = regex.compile(rf"\b{ANY_TITLE}\.? \p{{Lu}}")


class Sentence(NamedTuple):
    """A sentence of the minutes, and its page."""

    text: str
    citation: Citation


class InterestAccount(NamedTuple):
    """An interest at one meeting.

    Attributes:
        rows: Its rows of `interests`, from each place where it is minuted.
        sentences: Those that declare it, and those that say what the member did about it.
        clauses: The label and text of each clause of its decisions, by their text.
    """

    rows: Sequence[DeclaredInterest]
    sentences: Sequence[Sentence]
    clauses: Mapping[str, Sequence[tuple[str, str]]]


def minute_id(record: str) -> str:
    """The `id` of the minute that a record is in."""
    return regex.sub(PART_ID, r"\1", record)


def distinct_interests(interests: Sequence[DeclaredInterest]) -> list[InterestAccount]:
    """Group rows by interest. One that is minuted at the start of a meeting, and again at its item, is one."""
    by_meeting: dict[str, list[list[DeclaredInterest]]] = {}
    for declaration, rows in grouped(interests, lambda row: row.declaration).items():
        distinct = by_meeting.setdefault(declaration.partition("/items/")[0], [])
        if earlier := next((others for others in distinct if _repeats(rows, others)), None):
            earlier += rows
        else:
            distinct.append(list(rows))
    return [InterestAccount(rows, (), {}) for distinct in by_meeting.values() for rows in distinct]


def _repeats(rows: Sequence[DeclaredInterest], earlier: Sequence[DeclaredInterest]) -> bool:
    """Whether a declaration is in another minute than an earlier one, with its class and its business or words."""
    if minute_id(rows[0].declaration) in {minute_id(row.declaration) for row in earlier}:
        return False
    if {rows[0].kind, earlier[0].kind} - {None} > {"pecuniary"}:  # the other classes overlap
        return False
    own, others = ({(row.number, row.title) for row in some} - {(None, None)} for some in (rows, earlier))
    if own and others:
        return not own.isdisjoint(others)
    return bool(rows[0].interest) and rows[0].interest == earlier[0].interest


def with_sentences(
    tables: Tables, accounts: Sequence[InterestAccount], name: str, *, with_exempt: bool
) -> list[InterestAccount]:
    """Complete some accounts from the minutes in which they are declared, and from those of their business."""
    wanted = is_in("id", {row.declaration for account in accounts for row in account.rows})
    declarations = {row["id"]: row for row in tables["all_declarations"].filter(wanted).rows()}
    minutes = {key for row in declarations.values() for key in _minutes_of(row)}
    texts = tables["all_paragraphs"].filter(is_in("record", minutes)).rows()
    texts = [row for row in texts if with_exempt or not row["exempt"]]
    by_minute = grouped(declarations.values(), "minute")
    listing = (row for row in texts if row["kind"] == "table" and row["record"] in by_minute)
    paragraphs = grouped((*(row for row in texts if "/paragraphs/" in row["id"]), *listing), "record")
    decisions = tables["all_resolutions"].filter(is_in("minute", minutes)).rows("text", "clauses")
    clauses = {row["text"]: [(one["label"], one["text"]) for one in row["clauses"] or ()] for row in decisions}
    completed = []
    for account in accounts:
        own = [declarations[key] for key in dict.fromkeys(row.declaration for row in account.rows)]
        found: list[Sentence] = []
        for minute in dict.fromkeys(key for row in own for key in _minutes_of(row)):
            others = [row for row in by_minute[minute] if row not in own]
            found += _sentences_about(name, own, others, paragraphs[minute], account.rows[0].citation)
        completed.append(InterestAccount(account.rows, found, clauses))
    return completed


def _minutes_of(declaration: Row) -> tuple[str, ...]:
    return declaration["minute"], *(declaration["concerns"] or ())


def _sentences_about(
    name: str, own: Sequence[Row], others: Sequence[Row], paragraphs: Sequence[Row], cited: Citation
) -> Iterator[Sentence]:
    """The sentences that name a member with an interest, and those that go on about them: "He took no part".

    `own` are the declarations of this interest, and `others` the member's other declarations in the same minute.
    """
    is_about = False
    for paragraph in paragraphs:
        previous = ""
        for start, text in _statements(paragraph["text"]):
            if _names_declarer(text, own[0], name):
                is_about = _quotes(text, own) or (bool(_CONDUCT.search(text)) and not _quotes(text, others))
            else:
                is_about = is_about and _continues(previous, text)
            if is_about:
                yield Sentence(text, _citation_at(paragraph, start, cited))
            previous = text


def _names_declarer(sentence: str, declaration: Row, full_name: str) -> bool:
    """Whether a sentence has a declaration's words for a member, or their surname other than as that of a namesake."""
    who, name = declaration["who"], declaration["name_raw"]
    if who and regex.search(rf"{regex.escape(who)}{_END_OF_NAME}", sentence):
        return True
    surname = regex.escape(name.partition(",")[0].split()[-1])
    named = regex.findall(rf"\b(?:(?!{ANY_CLLR}\b)\p{{Lu}}[\w.'’-]*+ ){{0,3}}(?i:{surname}){_END_OF_NAME}", sentence)
    return any(found == name or (same_person(found, name) and same_person(found, full_name)) for found in named)


def _quotes(sentence: str, declarations: Sequence[Row]) -> bool:
    return any(row["interest"] and row["interest"][:OPENING_CHARS] in sentence for row in declarations)


def _statements(paragraph: str) -> Iterator[tuple[int, str]]:
    """The offset and text of each sentence, list item or row of a table."""
    offset = 0
    for item in _LIST_ITEM.split(paragraph):
        yield from ((offset + start, text.strip()) for start, text in sentences(item))
        offset += len(item)


def _continues(previous: str, sentence: str) -> bool:
    """Whether a sentence goes on about the member. `previous` is empty at the start of a paragraph."""
    if has_open_bracket(previous):
        return True
    if pronoun := _PRONOUN.match(sentence):
        return bool(previous or _CONDUCT.search(sentence)) and not _SOMEBODY.search(pronoun[0])
    if not previous or _SOMEBODY.search(sentence):
        return False
    return bool(_CONDUCT.match(sentence) or _SAME_INTEREST.search(sentence))


def _citation_at(paragraph: Row, offset: int, in_file: Citation) -> Citation:
    """Cite the page on which a paragraph has an offset."""
    before = [place for place in paragraph["locations"] or () if (place["offset"] or 0) <= offset]
    place = before[-1] if before else paragraph
    return replace(in_file, page=place["page"], label=place["label"], bbox=None, lines=lines_of_row(paragraph))
