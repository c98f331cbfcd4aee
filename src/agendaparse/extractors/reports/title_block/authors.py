"""Find who a report is by."""

from collections.abc import Iterator, Sequence

from agendaparse.extractors.reports.sections import LabelledValue, Segmentation
from agendaparse.extractors.reports.title_block.identity import Identity, listed_first
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.names.parse import is_job_title, starts_with_person
from agendaparse.grammar.names.posts import has_job_word, is_name, is_name_with_post
from agendaparse.grammar.names.titles import RANK
from agendaparse.grammar.reports.answers import ticked_option
from agendaparse.grammar.reports.contact_labels import TRAILING_LABEL
from agendaparse.grammar.reports.contact_names import name_with_role
from agendaparse.grammar.reports.contacts import find_details
from agendaparse.grammar.reports.label_words import AUTHOR_FIELDS, REPORT_OF
from agendaparse.grammar.reports.labels import label_field, labels_responsible_officer, read_unknown_label
from agendaparse.grammar.reports.meeting_lines import EDGE_PUNCTUATION, EMPTY_VALUES, parse_author_line
from agendaparse.grammar.reports.title_lines import is_department_name, line_kind, names_portfolio_holder, split_subject
from agendaparse.grammar.text import fold

_RANK = regex.compile(rf"{RANK} ")
_POST_IN_LABEL = regex.compile(rf"{REPORT_OF} (?P<post>\w+ \w+)", regex.I)  # "Report of Lead Officer", without a name
_DIRECTOR = regex.compile(r"\b(?:directors?|chief executive)\b(?!['’])", regex.IGNORECASE)
_APPROVED_BY = regex.compile(r"\b(?:authori[sz]ed|approved|cleared|signed off|sponsored) by$|\blead$", regex.IGNORECASE)
_NOT_RESPONSIBLE = regex.compile(r"contact|consult|comment|legal|monitoring|151|^financ", regex.IGNORECASE)
_DIRECTORATE = regex.compile(r"[\w ,&]+ (?:Directorate|Department)")
_WHOLE_POST = regex.compile(r" (?:of|for) \w")  # "Director of Place", unlike "Director" above its directorate
_PASSIVE_VERB = regex.compile(r"\bbe (?P<verb>\w+)|\b(?P<verb>taken\b|made\b|\w{3,20}ed$)", regex.IGNORECASE)


def author_candidates(segments: Segmentation, identity: Identity) -> Iterator[str]:
    """The candidates for the author, best first: labelled authors and directors, then a person or a post."""
    labels = listed_first(segments.head_labels)
    for entry in (entry for kind in AUTHOR_FIELDS for entry in labels if entry.kind == kind):
        value = ticked_option(entry.value) or _with_authors_separated(entry)
        if fold(value).strip(EDGE_PUNCTUATION) not in EMPTY_VALUES and not _continues_heading(entry, segments):
            full_text = _before_contact_details(parse_author_line(value).author)
            author, subject = split_subject(full_text)
            yield author if subject == identity.title else full_text
    lines = [line.text for line in segments.unlabelled if not any(line is used for used in identity.lines)]
    yield from map(_before_contact_details, _responsible_directors(labels, lines))
    if not labels:
        yield from filter(starts_with_person, lines)
    yield from (text for text in lines if line_kind(text) == "post" and not names_portfolio_holder(text))
    yield from filter(_is_post_alone, _responsible_officers(segments))  # an officer with a name is a contact
    for text in (*lines, *(entry.label for entry in labels if not entry.value)):
        if (label := _POST_IN_LABEL.fullmatch(text)) and label_field(text) == "author":
            yield label["post"]


def _continues_heading(entry: LabelledValue, segments: Segmentation) -> bool:
    """Whether "by" belongs to the line above it: "DECISIONS TO BE TAKEN" and "BY THE LEADER"."""
    if fold(entry.label) != "by" or ":" in entry.label_block.text:
        return False
    row = entry.label_block.position.row
    above = next((line.text for line in segments.unlabelled if line.position.row == row - 1), "")
    verb = _PASSIVE_VERB.search(above)
    if verb is not None and label_field(f"{verb['verb']} by") not in AUTHOR_FIELDS:
        return True
    return fold(entry.value).startswith(("a ", "an ")) and name_with_role(entry.value)[0] is None


def _responsible_directors(labels: Sequence[LabelledValue], lines: Sequence[str]) -> Iterator[str]:
    """The directors after known or unknown labels. One who is also a contact comes last."""
    fields = [(entry.label, _with_authors_separated(entry)) for entry in labels if entry.kind == "other"]
    fields += [(label.label, label.value) for label in map(read_unknown_label, lines) if label is not None]
    fields += [(entry.label, entry.value) for entry in labels if entry.kind == "contact"]
    return (value for label, value in fields if _names_responsible_director(label, value))


def _names_responsible_director(label: str, value: str) -> bool:
    """Whether a field is one such as "Lead director: Ann Ash" or "Authorised by: Ann Ash, Director of Place"."""
    if _NOT_RESPONSIBLE.search(label):
        return False
    if _DIRECTOR.search(value):
        return bool(_DIRECTOR.search(label) or _APPROVED_BY.search(label)) or labels_responsible_officer(label)
    name, _ = name_with_role(_before_contact_details(value))
    return _DIRECTOR.search(label) is not None and name is not None and not is_department_name(name)


def _responsible_officers(segments: Segmentation) -> Iterator[str]:
    """The values of "Report author" at the end of a report, and of labels such as "Lead officer"."""
    for section in segments.sections:
        if section.kind == "contacts" and section.blocks and _names_responsible_officer(section.title or ""):
            yield section.blocks[0].text
    for entry in segments.head_labels:
        if entry.kind == "contact" and _names_responsible_officer(entry.label):
            yield entry.value


def _names_responsible_officer(label: str) -> bool:
    words = fold(label)
    return label_field(label) == "report_author" or (words.endswith("officer") and "contact" not in words)


def _is_post_alone(text: str) -> bool:
    return is_job_title(text) and name_with_role(text)[0] is None


def _with_authors_separated(entry: LabelledValue) -> str:
    """The value of a label, with a semicolon before each printed line that starts another author."""
    lines = entry.printed_lines
    authors: list[str] = []
    rest = _without_department(entry)
    for index, line in enumerate(lines[1:], 1):
        author, found, after = rest.partition(f" {line}")
        if found and _starts_author(author, _before_contact_details(line), " ".join(lines[index + 1 : index + 2])):
            authors.append(_before_contact_details(author).rstrip(";"))
            rest = line + after
    return "; ".join([*authors, rest])


def _without_department(entry: LabelledValue) -> str:
    """A value without a last line such as "Place Directorate", if the job title above it is whole."""
    lines = [line for line in entry.printed_lines if not find_details(line)]
    if len(lines) < 2 or not _DIRECTORATE.fullmatch(lines[-1]):
        return entry.value
    is_whole_post = _WHOLE_POST.search(lines[-2]) is not None and not ends_mid_phrase(lines[-2])
    return entry.value.replace(f" {lines[-1]}", "") if is_whole_post else entry.value


def _starts_author(above: str, line: str, below: str) -> bool:
    """Whether a line names another person or post than the text above it, and is not the rest of a job title."""
    if ends_mid_phrase(above) or above.endswith(":"):
        return False
    if starts_with_person(line) or is_name_with_post(line):
        return True
    if is_name(line.rstrip(",")):
        return is_name(above) or _is_post_alone(below)
    is_post = line_kind(line) == "post" or (_RANK.match(line) is not None and has_job_word(line))
    return is_post and (line_kind(above) == "post" or has_job_word(" ".join(above.split()[:2])))


def _before_contact_details(text: str) -> str:
    """An author without the telephone number or e-mail address that follows, unless that is in brackets."""
    start = min((detail.start for detail in find_details(text)), default=0)
    author = TRAILING_LABEL.sub("", text[:start]).rstrip(" ,;-–")
    return author if author and not author.endswith((":", "(")) else text
