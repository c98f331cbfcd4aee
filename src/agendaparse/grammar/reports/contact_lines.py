"""Read contacts from lines of text: the fields of a form, or a sentence that says whom to ask.

Front sheets, agenda items and reports all use this one reader.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import takewhile

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import needs_next_word
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.names.members import is_certain_member
from agendaparse.grammar.names.parse import parse_people
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.posts import ADDRESS_END, has_job_word, is_name, split_name_and_post
from agendaparse.grammar.reports.contact_labels import (
    BEFORE_NAME,
    CONTACTS_LABEL,
    JOB_LABEL,
    LABEL,
    LABEL_ALONE,
    TRAILING_LABEL,
    is_field_label,
    is_team,
    kind_of_label,
    names_contact,
    officer_label_end,
)
from agendaparse.grammar.reports.contact_names import PUNCTUATION, split_name_and_role, split_people
from agendaparse.grammar.reports.contacts import (
    BARE_EXTENSION,
    find_details,
    find_telephones,
    is_inside_telephone,
    join_broken_addresses,
)

_MAX_FIELD_DISTANCE = 8  # lines between the fields of one contact
_NEAR = 2
_FAR = _MAX_FIELD_DISTANCE + 1
_MAX_NAME_WORDS = 5  # at the end of a sentence whose contact details are on the next line
_MAX_FORM_LINE_WORDS = 9  # longer lines are sentences
_MAX_EXTENSION_CHARS = 6

_DIGITS = regex.compile(r"[\d ()+\-]{4,20}")
_LOCAL_NUMBER = regex.compile(r"(?:^|[\s(/]{1,3})(?:x ?(?P<number>\d{3,6})|(?P<number>\d{3}[ \-]?\d{2,4}))\)?$")
_LEADING_WORDS = regex.compile(r"^(?:and|or|&|name)\s+(?=(?-i:\p{Lu}))", regex.IGNORECASE)
_CAPITALISED_WORDS = regex.compile(r"\p{Lu}\p{Ll}\p{L}*+(?: \p{Lu}\p{L}++){0,3}")  # "Hope Street", "Sukarno"
_FAX = regex.compile(r"\b(?:fax|facsimile)(?:\s+no)?\.?\s*:?\s*[\d ()+\-]{6,20}", regex.IGNORECASE)


@dataclass(frozen=True, slots=True)
class ContactLine[T]:
    """One printed line, or a column's part of one, with the sources that a contact read from it cites.

    `kind` is "name", "role", "telephone" or "email" if a label says so, and "signed" for the name in a signature.
    `is_officer` says that the label announces a person ("Contact Officer"), so that the line starts with no address.
    """

    text: str
    sources: Sequence[T]
    kind: str | None = None
    is_officer: bool = False


@dataclass(slots=True)
class ContactFields[T]:
    """The fields of one contact, with the sources of its lines."""

    name: str | None = None
    role: str | None = None
    telephone: str | None = None
    email: str | None = None
    sources: list[T] = field(default_factory=list)
    has_email_first: bool = field(default=False, compare=False)  # whether only the address is above the name

    def cite(self, sources: Iterable[T]) -> None:
        """Add sources that are not cited yet."""
        self.sources.extend(source for source in sources if not any(cited is source for cited in self.sources))

    @property
    def reachable(self) -> bool:
        """Whether a telephone number or an e-mail address is known."""
        return self.telephone is not None or self.email is not None


def read_contact_lines[T](
    lines: Iterable[ContactLine[T]], *, only_contacts: bool = False, is_column: bool = False
) -> list[ContactFields[T]]:
    """Read the contacts in printed order. Consecutive fields belong together until one repeats.

    Args:
        lines: Printed lines in order.
        only_contacts: Whether the lines are a cell or section for contacts, so that a name needs no label.
        is_column: Whether they are in an agenda's column of contacts; see `split_people`.
    """
    form = list(_as_form_lines(lines, only_contacts))
    telephones = sum(len(find_telephones(line.text)) for line in form) if only_contacts else 0
    reader: _ContactReader[T] = _ContactReader(only_contacts, telephones, is_column)
    for index, line in enumerate(form):
        if not (only_contacts or reader.expected) and _heads_details(form, index):
            reader.expected = "name"
        reader.read(line)
    for group in reader.groups:
        _share_details(group)
    for signatory, officer in reader.letterheads:
        if not (officer.reachable or officer.role or is_in_mailbox(signatory.name, signatory.email or "")):
            _share_details([signatory, officer])
            signatory.telephone = signatory.email = None
    return merge_contacts(
        contact for contact in reader.found if contact.reachable or (contact.name and (only_contacts or contact.role))
    )


def merge_contacts[T](contacts: Iterable[ContactFields[T]]) -> list[ContactFields[T]]:
    """Merge the contacts that have the same name or e-mail address."""
    merged: list[ContactFields[T]] = []
    for contact in contacts:
        first = next((earlier for earlier in merged if _is_same(earlier, contact)), None)
        if first is None:
            merged.append(contact)
            continue
        if first.name and contact.name and first.name.isupper():  # prefer the spelling that is not in capitals
            first.name = contact.name
            first.role = contact.role or first.role
        for name in ("name", "role", "telephone", "email"):
            if getattr(first, name) is None:
                setattr(first, name, getattr(contact, name))
        first.cite(contact.sources)
    return merged


def _is_same[T](a: ContactFields[T], b: ContactFields[T]) -> bool:
    if a.name and b.name:
        return a.name.casefold() == b.name.casefold()
    return a.email is not None and a.email == b.email


def _heads_details[T](lines: Sequence[ContactLine[T]], index: int) -> bool:
    """Whether a line is a name above its details. A label, a post or the mailbox must tell it from an address."""
    line, *below = lines[index : index + _NEAR + 2]
    has_post = len(below) > 1 and not find_details(below[0].text)
    texts = (other.text for other in (below[1:] if has_post else below))
    details = [detail for text in takewhile(_is_details, texts) for detail in find_details(text)]
    if line.kind or not details or ":" in line.text or (has_post and not _is_post_or_team(below[0].text)):
        return False
    above = lines[index - 1].text if index else ""
    name, post = split_name_and_role(line.text)
    if name is None or is_team(name) or is_certain_member(line.text):
        return False
    is_person = (post or has_post or above.endswith(":")) and not is_place(name)
    return is_person or any(is_in_mailbox(name, detail.value) for detail in details)


def _is_details(text: str) -> bool:
    """Whether a line starts with a number or an address, with or without its label."""
    return any(
        not TRAILING_LABEL.sub("", text[: detail.start]).strip(PUNCTUATION + "(") for detail in find_details(text)[:1]
    )


def _is_post_or_team(text: str) -> bool:
    return ":" not in text and (is_job_title(text) or is_team(text))


def _as_form_lines[T](lines: Iterable[ContactLine[T]], only_contacts: bool) -> Iterator[ContactLine[T]]:
    """Cut sentences down to their contacts: "For details contact Ann Ash on 01632 960114" is "Ann Ash on ..."."""
    pending: ContactLine[T] | None = None  # the start of a contact that continues on the next line
    for printed, source in join_broken_addresses((line.text, line) for line in lines):
        line = replace(source, text=_FAX.sub(" ; ", printed.strip()))
        if pending is not None:
            line = ContactLine(f"{pending.text} {line.text}".strip(), [*pending.sources, *line.sources], "name")
        complete, pending = _cut_to_contact(line, only_contacts) if line.kind is None else (line, None)
        if complete is not None:
            first, *posts = JOB_LABEL.split(complete.text, maxsplit=1) if only_contacts else [complete.text]
            if first:
                yield replace(complete, text=first)
            yield from (ContactLine(post, complete.sources) for post in posts)


def _cut_to_contact[T](
    line: ContactLine[T], only_contacts: bool
) -> tuple[ContactLine[T] | None, ContactLine[T] | None]:
    """Return the part of a line that is a contact, or else the part that starts one; None for a missing part."""
    text = line.text
    details = find_details(line.text)
    before = text[: details[0].start] if details else text
    name_start = max((match.end() for match in BEFORE_NAME.finditer(before)), default=None)
    if name_start == len(text) and LABEL_ALONE.fullmatch(text) is None:  # "Enquiries about the reports to:"
        return None, replace(line, text="")
    if only_contacts or _is_form_line(text):
        name = _requested_name(text, name_start, has_details=bool(details))
        return ContactLine(name, line.sources, "name") if name else line, None
    # A sentence has a contact if it says whom to ask, or if little more than a name comes before the details.
    if details and (name_start is not None or len(before.split()) <= _MAX_FORM_LINE_WORDS):
        return ContactLine(text[name_start or 0 : details[-1].end], line.sources, "name"), None
    if name_start is not None and len(text[name_start:].split()) <= _MAX_NAME_WORDS:
        return None, replace(line, text=text[name_start:])  # "... please contact Ann Ash", with her number below
    return None, None


def _is_form_line(text: str) -> bool:
    """Whether a line is short or starts with a label, unlike a sentence."""
    return len(text.split()) <= _MAX_FORM_LINE_WORDS or bool(LABEL.match(text) or officer_label_end(text))


def _requested_name(text: str, name_start: int | None, *, has_details: bool) -> str:
    """The rest of a line such as "Please contact Ann Ash". Empty if it has labels, which are read field by field."""
    if not name_start or LABEL.search(text):
        return ""
    rest = text[name_start:]
    is_request = has_details or text.endswith(":") or BEFORE_NAME.match(text) or is_name(rest)
    return rest if is_request else ""  # "Customer Contact Manager" asks nothing


class _ContactReader[T]:
    """Assigns labelled and unlabelled fields to contacts, line by line."""

    def __init__(self, only_contacts: bool, telephones: int, is_column: bool) -> None:
        self.only_contacts = only_contacts
        self.telephones = telephones  # how many numbers the cell or section has
        self.is_column = is_column
        self.found: list[ContactFields[T]] = []
        self.groups: list[list[ContactFields[T]]] = []  # people who are named together, before their details
        self.signatory: ContactFields[T] | None = None  # the last person, if the name is a signature
        self.letterheads: list[tuple[ContactFields[T], ContactFields[T]]] = []  # a signatory, and whom to ask for
        self.expected: str | None = None  # the kind of field that the last label announced
        self.pending_role: str | None = None  # a job title printed before its name
        self.role_separator = ""  # joins a job title to the next line, if that may continue it
        self.distance = _FAR  # lines since the last field

    @property
    def last(self) -> ContactFields[T] | None:
        return self.found[-1] if self.found else None

    def read(self, line: ContactLine[T]) -> None:
        self.distance += 1
        self.role_separator = self.role_separator if self.distance <= 1 else ""
        if line.kind is not None:
            self.expected = line.kind
            self.pending_role = None
            if line.kind == "signed":
                self.expected = "name"
                self.distance = _FAR
            self._read_value(line.text, line)
        elif self.only_contacts and CONTACTS_LABEL.fullmatch(line.text):  # "Lead Directors" above several people
            self.distance = _FAR
        elif (label := self._standalone_label(line.text)) is not None:
            self._expect(label)
        else:
            start = 0 if self.only_contacts else officer_label_end(line.text)
            if start:
                self.expected = "name"
                self.pending_role = None
            for match in LABEL.finditer(line.text, start):
                if is_inside_telephone(line.text, match.start()):
                    continue
                self._read_value(line.text[start : match.start()], line)
                self._expect(match["label"])
                start = match.end()
            self._read_value(line.text[start:], line)

    def _standalone_label(self, text: str) -> str | None:
        """The label that is a whole line, above or beside its value."""
        known = LABEL_ALONE.fullmatch(text)
        label = known["label"] if known is not None else text.rstrip(":")
        has_colon = text.rstrip("-–—").endswith((":", ";"))
        kind = kind_of_label(label)
        if kind == "role" and not is_team(label):  # "Scrutiny Adviser:", or the job title of the person above
            last = self.last
            describes_last = last is not None and last.name and last.role is None and self.distance <= 1
            return label if has_colon or (known is not None and not describes_last) else None
        is_clear = has_colon or (kind != "other" and is_field_label(text))
        return label if known is not None and (self.only_contacts or is_clear) else None

    def _expect(self, label: str) -> None:
        self.expected = kind_of_label(label)
        self.pending_role = label.split(" / ")[0].strip() if self.expected == "role" and not is_team(label) else None

    def _read_value(self, text: str, line: ContactLine[T]) -> None:
        """Read text without labels. Numbers and addresses are known by their form, names by their context."""
        value = text.strip(PUNCTUATION)
        if not value:
            return
        expected, self.expected = self.expected, None
        if expected == "other":
            return
        if expected == "telephone" and _DIGITS.fullmatch(value):
            self._set_detail(value if "(" in value else value.removesuffix(")"), line)  # "(Tel: 01632 960111)"
            return
        details = find_details(value)
        waiting: list[ContactFields[T]] = []
        if details:
            waiting = list(takewhile(lambda contact: contact.name and not contact.reachable, reversed(self.found)))
        if (
            self.only_contacts
            and 1 < len(waiting) == len(details)
            and len({"@" in detail.value for detail in details}) == 1
        ):
            self.groups.append(waiting[::-1])  # "Jo Elm" and "Yusuf Ash" above "Tel: 01632 960111 / 01632 960222"
        trusted = self.only_contacts or expected in ("name", "role") or bool(find_details(line.text))
        start = 0
        for detail in details:
            self._read_words(value[start : detail.start], line, trusted=trusted)
            self._set_detail(detail.value, line)
            start = detail.end
        self._read_words(value[start:], line, trusted=trusted)

    def _read_words(self, text: str, line: ContactLine[T], *, trusted: bool) -> None:
        """Read the text before, between or after details. A number without a code or label counts after a name."""
        words = TRAILING_LABEL.sub("", text).lstrip(PUNCTUATION + ")]").rstrip(PUNCTUATION + "([")
        words = _LEADING_WORDS.sub("", words) if not self.role_separator else words
        if not (words or self.pending_role) or not (trusted or self.distance <= 1) or self._is_postal_address(words):
            return
        local = _LOCAL_NUMBER.search(words) if trusted else None
        if local is None and line.is_officer:
            local = BARE_EXTENSION.search(words)
        count = len(self.found)
        words = words[: local.start()].rstrip(PUNCTUATION) if local else words
        for part in [words] if self.role_separator else split_people(words, self.telephones, is_column=self.is_column):
            self._read_person(part, line, trusted=trusted)
        if len(self.found) > count + 1:
            self.groups.append(self.found[count:])
        if local and self.distance == 0 and self.found[-1].name:
            self._set_detail(local["number"], line)

    def _read_person(self, words: str, line: ContactLine[T], *, trusted: bool) -> None:
        """Read a name, a team or a job title."""
        name, role = self._name_and_role(words, line) if words else (None, None)
        if name is not None and trusted:
            self._set_name(name, line)
        elif not trusted and needs_next_word(words) and self.found[-1].reachable:
            return  # the label of the next contact
        last = self.last
        self.pending_role = role or self.pending_role
        if self.pending_role and last and last.name and not last.role and self.distance <= _MAX_FIELD_DISTANCE:
            last.role = self.pending_role
            self.pending_role = None
            self.distance = 0
            last.cite(line.sources)
            self.role_separator = ", " if line.text.rstrip().endswith(",") else " "

    def _is_postal_address(self, words: str) -> bool:
        """Whether words between a name and its telephone number are where the person works."""
        if not (self.only_contacts and self.last and self.last.name and not self.last.reachable):
            return False
        return is_place(words) and not is_job_title(words) and not parse_people(words)

    def _name_and_role(self, words: str, line: ContactLine[T]) -> tuple[str | None, str | None]:
        """Split words into a name and a job title, which may be or continue that of the last contact."""
        last = self.last
        if self.only_contacts and last is not None and split_name_and_post(words)[0] is None:
            if self.role_separator and line.kind is None and not ADDRESS_END.search(words):
                role = f"{last.role}{self.role_separator}{words}"
                last.role = None
                return None, role
            starts_with_job = self.distance <= 1 and has_job_word(" ".join(words.split()[:2]))
            if last.role is None and not last.reachable and (is_job_title(words) or starts_with_job):
                return None, words
        is_labelled = names_contact(line.text) or (self.only_contacts and (line.kind == "name" or last is None))
        name, post = split_name_and_role(words, rest_is_role=self.only_contacts, is_labelled=is_labelled)
        if not (name or post) and _is_name_by_place(words, line):
            return words, None
        return name, post

    def _set_name(self, name: str, line: ContactLine[T]) -> None:
        """Name the details directly above, or else start a contact."""
        last = self.last
        is_near = self.distance <= _NEAR
        if last is None or not (is_near if last.name is None else last.name == name and self.distance < _FAR):
            self.found.append(ContactFields())
            if last is not None and last is self.signatory and is_near:
                self.letterheads.append((last, self.found[-1]))
        self.signatory = self.last if line.kind == "signed" else None
        contact = self.found[-1]
        if contact.name is None:
            contact.has_email_first = contact.email is not None and contact.telephone is None
        self._set(contact, "name", name, line)

    def _set(self, contact: ContactFields[T], kind: str, value: str, line: ContactLine[T]) -> None:
        setattr(contact, kind, value)
        contact.cite(line.sources)
        self.distance = 0
        self.role_separator = ""

    def _set_detail(self, value: str, line: ContactLine[T]) -> None:
        """Give a number or address to one of the last people who lacks it, or else to a new contact."""
        kind = "email" if "@" in value else "telephone"
        group = self.groups[-1] if self.groups and self.groups[-1][-1] is self.last else self.found[-1:]
        free = [contact for contact in group if getattr(contact, kind) in (None, value) and self.distance < _FAR]
        if not free and kind == "telephone" and self.distance <= _NEAR and group[-1].name:
            if not len(group[-1].telephone or "") <= _MAX_EXTENSION_CHARS < len(value):
                return  # a second number, which replaces only an extension
        elif not free:
            self.found.append(ContactFields())
        last = max(free, key=lambda contact: is_in_mailbox(contact.name, value), default=self.found[-1])
        self._set(last, kind, value, line)
        if kind == "email" and len(group) == 1 < len(self.found) and _is_address_of(last, self.found[-2]):
            person = self.found[-2]
            person.telephone = last.telephone
            person.email = last.email
            person.cite(self.found.pop().sources)


def _is_name_by_place[T](words: str, line: ContactLine[T]) -> bool:
    """Whether words are between "Contact Officer" and a number or address, and so are a name however they read."""
    if not (line.is_officer and line.text.startswith(words) and _CAPITALISED_WORDS.fullmatch(words)):
        return False
    return _is_details(line.text.removeprefix(words))


def is_in_mailbox(name: str | None, email: str) -> bool:
    """Whether a person's surname is in the first part of an e-mail address."""
    return name is not None and "@" in email and name.split()[-1].casefold() in email.casefold().partition("@")[0]


def _share_details[T](group: Sequence[ContactFields[T]]) -> None:
    """Give people who are named together the number or address that is printed once, unless it is personal."""
    first, *others = group
    for other in others:
        other.telephone = other.telephone or first.telephone
        other.email = other.email or (None if is_in_mailbox(first.name, first.email or "") else first.email)
        other.cite(first.sources)


def _is_address_of[T](contact: ContactFields[T], person: ContactFields[T]) -> bool:
    """Whether a contact is only the office of the person above it, whose surname is in its e-mail address."""
    if person.reachable or not (person.name and contact.name) or has_job_word(contact.role or ""):
        return False
    mailbox = (contact.email or "").casefold().partition("@")[0]
    is_own = any(word in mailbox for word in contact.name.casefold().split() if len(word) > 2)
    return is_in_mailbox(person.name, contact.email or "") and not is_own and contact.role is not None
