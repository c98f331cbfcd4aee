"""Labels of title blocks, as the vocabulary of `label_words` has them: what they stand for, and what follows them."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.phrases import Phrases, words_of
from agendaparse.grammar.reports.appendices import APPENDIX
from agendaparse.grammar.reports.label_words import COMPOSED, LABELS, SPOKEN, Field
from agendaparse.grammar.text import fold
from agendaparse.grammar.vocabulary import WordList, cached

RELEASE_STATUSES: tuple[str, ...] = (
    r"(?:un|non-?)?restricted", r"not\s+exempt", r"(?:for\s+)?(?:general|public)\s+(?:release|publication)",
    r"for\s+publication", r"(?:not|strictly\s+not)\s+for\s+publication.{0,160}",
    r"(?:an?\s+)?(?:(?:public|open|exempt|private|closed)\b\s*)+(?:report|item|paper|document)?",
    r"(?:part|section)\s+(?:1|2|i{1,2}|a|b|one|two)(?:\s*[-–—:(].{0,80})?",
    r"confidential(?:\s+(?:report|item))?", r"(?:part(?:ly|ially)?\s+exempt|exempt\s+in\s+part).{0,80}",
    r"unclassified",
    r"non-?confidential", r"(?:this\s+(?:report|item)\s+is\s+)(?:public|exempt|open|confidential).{0,60}",
    r"publicly\s+available", r"open\s+to\s+(?:the\s+)?public", r"exempt\s+from\s+publication.{0,160}",
)  # fmt: skip
"""What may be printed, label or no label, to say who may read a report."""

PROTECTIVE_MARKINGS: tuple[str, ...] = (
    r"official(?:\s*[-–:]*\s*sensitive(?:\s*[-–:].{0,40})?)?", r"not\s+protectively\s+marked",
    r"protect(?:\s*[-–:].{0,40})?",
    r"data\s+label\s*:\s*(?:public|official.{0,20})", r"internal\s+use\s+only", r"(?:unclassified|nprotect)",
)  # fmt: skip
"""Markings of the government's security classification, which many councils print on every page."""

GENERIC_TITLES: tuple[str, ...] = (
    r"(?:(?:committee|cabinet|council|officer'?s?|executive|decision|public|open|full|covering|cover|key|delegated"
    r"|joint|agenda|member|scrutiny|overview|planning|board|report)\s+)*(?:report|paper|decision|item)s?"
    r"(?:\s+(?:sheet|form|template))?",
    r"(?:public|open|exempt|private)?\s*report\s+to\s+.{3,100}", r"agenda\s+(?:item|no)\b.{0,12}",
    r"report\s+(?:of|by|from)\s+.{3,200}",
    rf"(?:item|{APPENDIX}|paper)\s+(?:no\.?\s*)?\w{{1,4}}", r"adroddiad.{0,20}", r"page\s+\d+.{0,10}",
    r"reports?\s+for\s+(?:decision|information|noting|discussion|resolution|approval).{0,20}",
    r"for\s+(?:decision|information|noting|discussion)", r"decision\s+details",
    r"applications\s+for\s+(?:determination|decision)",
    r"non-executive\s+report(?:\s+of\s+the)?", r"(?:corporate\s+)?report\s+(?:format|cover\s+sheet)",
    r"(?:record|notice)\s+of\s+(?:an?\s+|the\s+)?(?:[\p{L}’'-]+\s+){0,4}?"
    r"(?:executive|officer|delegated|individual|portfolio|cabinet|key)\s+"
    r"(?:[\p{L}’'-]+\s+){0,3}?decisions?(?:\s+(?:taken\s+)?by\s+.{3,80})?",
    r"(?:[\p{L}’'-]+\s+){0,4}?decision\s+(?:record|notice|report)(?:\s+form)?",
    r"(?:proposed\s+)?(?:record|notice)\s+of\s+decisions?.{0,60}",
)  # fmt: skip
"""Headings that name the form and not the report."""

_OPEN_ENDED = ("committee", "title", "key_decision", "wards", "contact", "portfolio_holder")
_MAX_STATUS_WORDS = 6
_SMALL = frozenset(("the", "a", "of"))
_JOINING = frozenset(("and", "or", "(", "."))
_PLURAL = regex.compile(r"\s*\((?:s|es|ies|(?:if|where)\s+\w+)\)|\s*/s\b|[’']s\b", regex.IGNORECASE)
_TRAIL = regex.compile(r"(?<![\s.:?\-–—*])[\s.:?\-–—*]+$")
_ASKS = regex.compile(
    r"(?:is|are)\s+(?:this|it|the\s+(?:decision|report|item|matter))\s+(?:an?\s+|(?=open|public))|relevant\s+"
    r"|(?:is|will\s+(?:this|it)\s+be)\s+(?:an?\s+)?(?=key\b)",
    regex.IGNORECASE,
)
_DEFINED = regex.compile(r"\s+as\s+defined\s.*", regex.IGNORECASE)  # "Is this a “Key Decision” as defined in ...?"
_QUOTES = str.maketrans("", "", '“”"')
_MARK = regex.compile(r"\s*(?:[:?]\s*[-–]?|[-–—](?=\s))\s*")
_LEADS = regex.compile(r"(?:cabinet|executive|lead|portfolio)\s+(?:members?|holders?)\s+for\s.+", regex.IGNORECASE)
_MEMBER_NAME = regex.compile(rf"{CLLR}|member", regex.IGNORECASE)
_LONGEST = 70  # letters of a label
_RANK = regex.compile(
    r"\b(?:assistant|associate|deputy|interim|acting|corporate|executive|strategic|group|managing)$", regex.I
)
_END = regex.compile(r"\s+|\.(?=\d)|_+|$")
_COLON = regex.compile(r"\s*:\s*(?=\S|$)")
_CAPITAL = regex.compile(r"(?<=[\s)])\p{Lu}")
_BETWEEN = " ,;|"  # what stands between a value and the next label of its line
_RELEASE = regex.compile("|".join(rf"(?:{form})" for form in RELEASE_STATUSES), regex.IGNORECASE)
_REMARK = regex.compile(r"(?<=\w)\s*[\[(][^\])]*[\])]\s*$")  # to whoever fills in the form
_MARKING = regex.compile("|".join(rf"(?:{form})" for form in PROTECTIVE_MARKINGS), regex.IGNORECASE)
_GENERIC = regex.compile("|".join(rf"(?:{form})" for form in GENERIC_TITLES), regex.IGNORECASE)
_UNKNOWN = regex.compile(r"(?P<label>\p{Lu}[^:;.!?\n]{1,70}?)\s*:\s*(?P<value>.*)", regex.DOTALL)
_CONDITION = regex.compile(
    r"if\s+(?:yes|so|no|not|relevant|applicable|key)\s*,?\s+(?:please\s+)?(?:(?:add|state|give|list|name|insert|provide)\s+)?(?:the\s+)?",
    regex.IGNORECASE,
)
_ANSWERED = regex.compile(r"(?P<label>key decision)\s+(?P<value>no|yes)", regex.IGNORECASE)
_QUESTION = regex.compile(
    r"(?P<label>(?:Is|Are|Does|Do|Has|Have|Was|Will|Can|Should)\s[^?\n]{6,120}\?)\s*(?P<value>.*)", regex.DOTALL
)


@dataclass(frozen=True, slots=True)
class LabelText:
    """A label and the value printed behind it.

    Attributes:
        label: As printed, without its colon.
        field: What it stands for.
        value: The text behind it; empty where the value stands elsewhere.
        known: Whether the vocabulary has it.
        marked: Whether a colon, dash or question mark follows it.
    """

    label: str
    field: Field
    value: str
    known: bool = True
    marked: bool = True


@cached(maxsize=1024)
def label_field(text: str) -> Field | None:
    """Say what a text that is nothing but a label stands for; None where the vocabulary does not have it."""
    words = _words(text) if len(text) <= _LONGEST else ()
    if not words or words[0] in _SMALL or words[-1] in _SMALL:
        return _KNOWN.meanings().get(words)
    if (found := _KNOWN.meanings().get(words) or _COMPOSED.read(words)) is not None or "/" not in text:
        return found
    both = {label_field(part) for part in text.split("/")}  # "Dyddiad / Date"
    return both.pop() if len(both) == 1 else None


def opening_field(text: str) -> Field | None:
    """The field of a long label that starts with a known one: "Decision maker(s) at each authority and date"."""
    words = text.split()
    fields = (label_field(" ".join(words[:count])) for count in range(min(len(words) - 1, 4), 1, -1))
    return next((field for field in fields if field in _OPEN_ENDED), None)


def _words(text: str) -> tuple[str, ...]:
    """The words a label is compared by, without what only asks for it ("Is this a ...")."""
    bare = _TRAIL.sub("", _PLURAL.sub("", _DEFINED.sub("", text).translate(_QUOTES)))
    asks = _ASKS.match(bare)
    bare = bare[asks.end() :] if asks is not None else bare
    return tuple(word for word in words_of(bare) if word not in _JOINING)


_KNOWN = WordList("report_labels", {word: field for field, words in LABELS.items() for word in words}, key=_words)
_COMPOSED = Phrases(COMPOSED)


@cached(maxsize=16)
def _first_words() -> frozenset[str]:
    """The words that a label can start with."""
    built_in = {_words(label)[0] for label in _KNOWN.built_in}.union(*(words_of(f"{a} {b}") for _, a, b, _ in COMPOSED))
    return frozenset(built_in - _SMALL).union(*(_words(label)[:1] for label in _KNOWN.added))


@cached(maxsize=1024)
def read_label(text: str) -> LabelText | None:
    """Read the known label a text begins with.

    Args:
        text: A line or paragraph: "Report of: Head of Finance", "Key Decision", "Wards affected All".

    Returns:
        The label and its value, or None. Without a colon the caller must judge whether it is one (`marked`).
    """
    question = _QUESTION.match(text)
    if question is not None:
        field = label_field(question["label"])
        instruction = _IF_YES.match(question["value"])
        answer = question["value"][instruction.end() if instruction else 0 :].lstrip(": ")
        if field is not None or answer[:3].casefold() in ("yes", "no", "no.", "n/a"):
            return LabelText(question["label"], field or "other", answer.strip(), known=field is not None)
    if (_words(text[:_LONGEST].split(" ", 1)[0]) or ("",))[0] not in _first_words():
        return None
    for mark in _MARK.finditer(text[: _LONGEST + 4]):
        label = text[: mark.start()]
        if field := label_field(label) or ("portfolio_holder" if _LEADS.fullmatch(label) else None):
            return LabelText(label + "?" * ("?" in mark.group()), field, text[mark.end() :].lstrip(" .:"))
    for end in reversed([end.start() for end in _END.finditer(text[: _LONGEST + 1])]):
        value = text[end:].lstrip(" .")
        if text[end - 2 : end] in ("'s", "’s") or (value[:1].islower() and fold(text[:end]) not in SPOKEN):
            continue  # the sentence or the name of a post goes on
        if _MEMBER_NAME.match(value) and fold(text[:end]) == "ward":
            return None  # "Ward Councillor Ada Brook"
        if (field := label_field(text[:end])) is not None:
            return LabelText(text[:end], field, value, marked=False)
    return None


def read_answered(text: str) -> LabelText | None:
    """Read a question for a key decision with its answer right behind it: "Key Decision No"."""
    match = _ANSWERED.fullmatch(text)
    return None if match is None else LabelText(match["label"], "key_decision", match["value"])


def read_unknown_label(text: str) -> LabelText | None:
    """Read a short opening with a colon that the vocabulary does not have; the caller must know that it is a label."""
    match = _UNKNOWN.match(text)
    if match is None or len(match["label"].split()) > 9:
        return None
    label = match["label"].strip()
    return LabelText(label, label_field(_CONDITION.sub("", label)) or "other", match["value"].strip(), known=False)


def split_labels(value: str, strong: Collection[str] = ()) -> list[tuple[str | None, str]]:
    """Cut a value at the known labels with colons inside it: "Jane Roe Job title: Clerk" is two.

    Args:
        value: The text behind the first label.
        strong: What is set in bold, where the labels are bold and the values are not; then only that is a label.

    Returns:
        (label, text) pairs; the first label is None.
    """
    pieces: list[tuple[str | None, str]] = []
    label: str | None = None
    start = 0
    for mark in _COLON.finditer(value):
        before = value[: mark.start()]
        begins = next((at for at in _starts(before, start) if label_field(before[at:]) is not None), None)
        if begins is None or _RANK.search(before[:begins].rstrip()):
            continue  # "Assistant Director: Finance"
        if strong:
            bold = next((text.strip(" :") for text in strong if before.endswith(text.strip(" :"))), None)
            if not bold or label_field(bold) is None:
                continue
            begins = len(before) - len(bold)
        pieces.append((label, value[start:begins].strip().rstrip(_BETWEEN)))
        label, start = before[begins:], mark.end()
    pieces.append((label, value[start:].strip()))
    return pieces


def _starts(text: str, least: int) -> list[int]:
    """Where a label may begin that ends with a text: at its capitals, the longest first."""
    return [match.start() for match in _CAPITAL.finditer(text, max(least, len(text) - _LONGEST))]


def is_release_status(text: str) -> bool:
    """Say whether a text only says who may read the paper: "Unrestricted", "FOR GENERAL RELEASE"."""
    text = _REMARK.sub("", text).strip(" .:*()[]")
    return len(text) < 260 and _RELEASE.fullmatch(text) is not None


def is_protective_marking(text: str) -> bool:
    """Say whether a text is a security marking and nothing else: "OFFICIAL"."""
    return len(text) < 60 and _MARKING.fullmatch(text.strip(" .:-–[]()")) is not None


def is_generic_title(text: str) -> bool:
    """Say whether a heading names the form ("Committee Report") and not the report."""
    return _GENERIC.fullmatch(text.strip(" .:-–—")) is not None


def is_meeting_date_label(label: str) -> bool:
    """Whether a label gives the date of the meeting or decision wherever it is printed; "Date" alone does not."""
    return fold(label) in ("date of meeting", "meeting date", "date of decision", "decision date")


def is_status(text: str) -> bool:
    """Whether the text after "Purpose" says what the report is for ("For decision") and not why it was written."""
    return len(text.split()) <= _MAX_STATUS_WORDS and not text.casefold().startswith("to ")


def read_key_decision(label: str, value: str) -> bool | None:
    """Whether a label and its value say that the decision is a key one; None if they do not say.

    Besides a yes or no, this reads a type of decision ("Non-key") and a key decision's number, with or without a label.
    """
    field = label_field(label) or opening_field(label)
    if field == "key_decision" and (answer := parse_yes_no(value.rpartition("?")[2])) is not None:
        return answer
    if "key" not in f"{label} {value}".casefold():
        return None
    if _KEY_NUMBER.match(f"{label} {value}".strip()):
        return True
    if (
        field in ("status", "classification", "key_decision")
        or fold(label).endswith("key decision")
        or (not label and value.casefold().endswith("key decision"))
    ):
        kinds = {match["non"] is None for match in _KEY_TYPE.finditer(ticked(value) or value)}
        if len(kinds) == 1 and (
            label or kinds == {False} or len(value.split()) > 2
        ):  # "Key Decision" alone may be a label without its answer
            return kinds.pop()
    return states_key_decision(value)


def states_key_decision(text: str) -> bool | None:
    """What a sentence such as "This is not a Key Decision" says; None for any other text."""
    match = _KEY_SENTENCE.search(text) if "ey " in text or "EY " in text else None
    return None if match is None else match["not"] is None


def ticked(text: str) -> str:
    """The one answer that is ticked among several with boxes; empty where there is none, or more than one."""
    if _UNPARTED.search(text) and len(_BOX.findall(text)) > 1:
        return ""  # the boxes lost their places
    found = (_TICK_BEFORE if _BOX.match(text.lstrip()) else _TICK_BEHIND).findall(text)
    return found[0].strip() if len(found) == 1 else ""


def parse_yes_no(text: str) -> bool | None:
    """Read "Yes - it affects two wards", "Non-key", "☒ Yes ☐ No", "Yes ☐ No ☒"; None where neither is said."""
    text = ticked(text) if _BOX.search(text) else text
    words = fold(text).strip(" .:-")
    if _NO.match(words):
        return False
    return True if _YES.match(words) else None


_KEY_NUMBER = regex.compile(  # "Key Decision No. REG/04/31", "Key Decision Number: KD 5712"
    r"key\s+decision\s+(?:no|number|ref|reference)\b\W*(?:(?-i:[A-Z]{2,4})\s)?[\p{L}/.-]*\d", regex.IGNORECASE
)
_IF_YES = regex.compile(r"^\s*if\s+(?:yes|so)\b[^:]{0,60}:-?", regex.IGNORECASE)  # an instruction before the answer
_KEY_TYPE = regex.compile(
    r"\b(?P<non>non[-–\s]*|not\s+(?:an?\s+)?)?key\b(?!\s+(?!decision|executive|urgent|non)\w)", regex.IGNORECASE
)
_KEY_SENTENCE = regex.compile(
    r"""
    \b(?:this|it|(?:this|the)\s+(?:matter|report|item|decision|proposal))\s+
    (?: (?:is|represents|constitutes|involves)\s+(?P<not>not\s+)?     # This is not ...
        (?:(?:deemed|considered)\s+(?:to\s+be\s+)?)?(?P<not>not\s+)?   # This is deemed to be ...
      | does\s+(?P<not>not)\s+(?:represent|constitute|involve)\s+      # This does not constitute ...
    )
    a\s+(?P<not>non[-\s])?key\s+decision\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_BOX = regex.compile(r"[☒☑✓✔☐□]")
_TICK_BEFORE = regex.compile(r"[☒☑✓✔]([^☒☑✓✔☐□]+)")
_TICK_BEHIND = regex.compile(
    r"\b((?:(?:non|not?)[\s-]+(?:an?\s+)?)?\p{L}++(?:\s+decision)?)\s*[☒☑✓✔]", regex.IGNORECASE
)
_UNPARTED = regex.compile(r"\byes\s+no\b", regex.IGNORECASE)
_NO = regex.compile(
    r"(?:no\b(?!\s*\.?\s*\d)|non\b|not\s+(?!app|known|yet)|n$|nage\b"
    r"|(?:this|the)\s+(?:\w+\s+){0,4}(?:not?|never)\b)"
)
_YES = regex.compile(r"(?:yes\b|y$|ydy\b|oes\b|key\b|(?:this|the)\s+(?:\w+\s+){0,4}a\s+key\b)")
