"""Answers on a form: yes or no, ticked boxes, and whether a decision is a key decision.

Each reader returns None or "" for a form that was not filled in, or whose ticks cannot be matched to their options.
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.labels import LabelText, field_of_label
from agendaparse.grammar.text import fold

_MAX_TYPE_WORDS = 3  # "For Key Decision"
KEY_TYPES = {"key": True, "non-key": False, "non key": False}

# Tick boxes. Every kind is first converted to ☒ or ☐; the characters from U+F000 are Wingdings.
_TICKED = "☑✓✔√✗✘⊠\uf078\uf0fb\uf0fc\uf0fd\uf0fe"
_UNTICKED = "□▢◻\uf06f\uf071\uf0a8"
_BOXES = str.maketrans(dict.fromkeys(_TICKED, "☒") | dict.fromkeys(_UNTICKED, "☐"))
_BOX = regex.compile(r"[☒☐]")
_TYPED_TICK = regex.compile(r"\[[xX]\]|(?<!\S)[xX](?!\S)")  # "[x]", or an X by itself
_OPTION_AFTER_TICK = regex.compile(r"☒([^☒☐]+)")  # up to the next box
_OPTION_BEFORE_TICK = regex.compile(
    r"""
    \b( (?: (?:non|not?) [\s-]+ (?:an?\s+)? )?      # Not a
        \p{L}++                                     # ... key (one word, because the question may come before it)
        (?:\s+decision)?                            # ... decision
    ) \s*☒
    """,
    regex.IX,
)

# Yes or no.
_ADJACENT_OPTIONS = regex.compile(r"\byes\s+no\b", regex.IGNORECASE)
_OPTION = regex.compile(
    r"""
    (?: yes | no | y | n
      | (?:non[-\s]*)? key (?:\s+decision)?         # Key, Non-key decision
    ) \.?
    """,
    regex.IX,
)
_BOTH_OPTIONS = regex.compile(
    r"""
      y(?:es)? \s*(?:/|\ or\ |\ )\s* no? (?!\ ?[\w-])       # Yes / No
    | key (?:\ decision)? \s*(?:/|\ or\ )\s* non\b        # Key or Non-Key
    """,
    regex.IX,
)
_NO = regex.compile(
    r"""
      no\b (?!\s*\.?\s*\d) | n$ | nage\b                  # No, but not "No. 4"
    | non\b | not\s+(?!app|known|yet)                     # Non-key, Not a key decision, but not "Not applicable"
    | (?:this|the)\s+(?:\w+\s+){0,4}(?:not?|never)\b      # This is not one
    """,
    regex.IX,
)
_YES = regex.compile(
    r"""
      yes\b | y$ | ydy\b | oes\b                          # Yes, in English or Welsh
    | key\b                                               # Key decision
    | (?:this|the)\s+(?:\w+\s+){0,4}a\s+key\b             # This is a key decision
    """,
    regex.IX,
)

# Key decisions.
_KEY_LINE = regex.compile(
    r"""
      (?P<label>key\ decision)\s+(?P<value>no|yes|y|n)                        # Key Decision No
    | (?P<label>key(?:\ decision)?)\s+(?P<value>(?:non[-\s]?)?key)            # Key Non-key
    """,
    regex.IX,
)
_KEY_NUMBER = regex.compile(
    r"""
    key\s+decision\s+ (?:no|number|ref|reference)\b \W*     # Key Decision No.
    (?:(?-i:[A-Z]{2,4})\s)? [\p{L}/.-]* \d                  # ... KD 5712, or REG/04/31
    """,
    regex.IX,
)
_DECISION_NUMBER = regex.compile(r"(?:[A-Z]{2,4}[ /-]?\d{3,}|\d\d/\d{4,6})\.?")  # "KD 5712", "31/00012"
_NUMBER_AFTER_NO = regex.compile(r"(?i:no)\.?\s*(?:[A-Z]{1,4}[ /-]?){1,2}\d[\d/]+")  # "No. KD 5712"
_DENIES_OTHER = regex.compile(
    r"""
    (?: (?:this|the)\s+(?:\w+\s+){0,4} )? no[nt]\b      # Non-exempt, This decision is not urgent
    (?! [-–\s]* (?:\w+\s+){0,5}? (?:key|one)\b | \W*$ )   # ... but not "Not thought to be key"
    | no\s+ (?-i:\p{Ll}) .{0,200} \bis\s+a\s+key\b        # No notice was given, but this is a key decision
    """,
    regex.IX,
)
_UNTICKED_KEY = regex.compile(r"^(?=[☒☐]).*?☐\s*key\b", regex.IGNORECASE)  # "☐ Key Decision ☒ Operational"
_KEY_TYPE = regex.compile(
    r"""
    \b (?P<non> non[-–\s]* | not\s+(?:an?\s+)? )? key\b     # Key, Non-key, Not a key
    (?! \s+ (?!decision|executive|urgent|non) \w )          # "Key decision", but not "Key issues"
    """,
    regex.IX,
)
_KEY_MARK = regex.compile(r"[(\[](?P<not>non[-\s]?|not\s+a\s+)?key\s+decision[)\]]\.?", regex.IGNORECASE)
_NON_KEY = regex.compile(r"non[-–\s]*key(?:\s+decision)?", regex.IGNORECASE)
_NOT_KEY = regex.compile(r"\bno[nt][-–\s]*(?:an?\s+)?key\b", regex.IGNORECASE)
_TICK_BETWEEN_OPTIONS = regex.compile(r"[xX✓✔√]\s+(?i:non)\b")  # "Key Decision X Non-Key Decision" may tick either
_KEY_SENTENCE = regex.compile(
    r"""
    \b(?:this|it|(?:this|the)\s+(?:matter|report|item|decision|proposal))\s+
    (?: (?:is|represents|constitutes|involves)\s+(?P<not>not\s+)?     # This is not ...
        (?:(?:deemed|considered)\s+(?:to\s+be\s+)?)?(?P<not>not\s+)?   # This is deemed to be ...
      | does\s+(?P<not>not)\s+(?:represent|constitute|involve)\s+      # This does not constitute ...
    )
    a\s+(?P<not>non[-\s])?key\s+decision\b
    """,
    regex.IX,
)


def ticked_option(text: str) -> str:
    """The one option that is ticked among several; empty if none or more than one is."""
    text = text.translate(_BOXES).strip()
    if _ADJACENT_OPTIONS.search(text) and len(_BOX.findall(text)) > 1:
        return ""  # "Yes No ☐ ☒": the boxes were separated from their words
    pattern = _OPTION_AFTER_TICK if _are_boxes_before_options(text) else _OPTION_BEFORE_TICK
    ticked = pattern.findall(text)
    return ticked[0].strip(" -") if len(ticked) == 1 else ""


def _are_boxes_before_options(text: str) -> bool:
    """Whether a form prints "☒ Yes ☐ No", and not "Yes ☒ No ☐"."""
    words_before = _BOX.split(text, maxsplit=1)[0].split()
    if not words_before:
        return True
    if _BOX.match(text[-1]) or _OPTION.fullmatch(words_before[-1]):  # "Open ☒ Exempt ☐", "Yes ☒ No ☐ If so, why?"
        return False
    # The first words are the question in "Type ☒ Open ☐ Exempt", but the answer in "Open ☒ Exempt".
    return len(_BOX.findall(text)) > 1


def parse_yes_no(text: str) -> bool | None:
    """Read "Yes - it affects two wards", "Non-key", "☒ Yes ☐ No" or "Yes No X"; None for an unanswered "Yes / No"."""
    text = _TYPED_TICK.sub("☒", text).replace("[ ]", "☐").translate(_BOXES).lstrip(" -")
    if text.strip() == "☒":  # a question with one box
        return True
    words = fold(ticked_option(text) if _BOX.search(text) else text).strip(" .:-")
    if _BOTH_OPTIONS.match(words):
        return None
    if _NO.match(words):
        return False
    return True if _YES.match(words) else None


def is_option(text: str, *, boxed: bool = False) -> bool:
    """Whether a text has a tick box or, unless `boxed` is set, is only an answer such as "Yes" or "Non-key"."""
    return _BOX.search(text.translate(_BOXES)) is not None or (not boxed and _OPTION.fullmatch(text) is not None)


def read_key_decision_line(text: str) -> LabelText | None:
    """Read the label for a key decision with its answer and no colon between them: "Key Decision No"."""
    match = _KEY_LINE.fullmatch(text)
    return None if match is None else LabelText(match["label"], "key_decision", match["value"])


def read_key_decision(label: str, value: str) -> bool | None:
    """Whether a label and its value say that the decision is a key decision; None if they do not say.

    Besides a yes or no, this reads a type of decision ("Non-key") and a key decision's number, with or without a label.
    """
    field = field_of_label(label)
    is_question = field == "key_decision"
    if is_question and _DECISION_NUMBER.fullmatch(value):  # "Key decision: KD 5712"
        return True
    if is_question and _TICK_BETWEEN_OPTIONS.match(value):
        return None
    if is_question and (answer := _answer_on_key(label, value)) is not None:
        return answer
    line = f"{label} {value}".strip()
    if "key" not in line.casefold():
        return None
    if _KEY_NUMBER.match(line):
        return True
    if field in ("reference", "other") and "decision" in label.casefold() and fold(value) in KEY_TYPES:
        return KEY_TYPES[fold(value)]  # "Decision category: Key", "Key decision no: Non-key"
    by_type = _key_by_type(field, label, value)
    return states_key_decision(value) if by_type is None else by_type


def _answer_on_key(label: str, value: str) -> bool | None:
    """The yes or no after the label for a key decision; None if the value starts by denying something else."""
    value = value.rpartition("?")[2].strip() or value  # it may start with the rest of the question
    if _NUMBER_AFTER_NO.fullmatch(value):
        return True
    answer = None if _DENIES_OTHER.match(value) else parse_yes_no(value)
    asks_if_not_key = _NOT_KEY.search(label) is not None and "key" not in _NOT_KEY.sub("", label).casefold()
    if answer is not None and asks_if_not_key and "key" not in value.casefold():
        return not answer  # "Non-key cabinet decision: Yes"
    return answer


def _key_by_type(field: str, label: str, value: str) -> bool | None:
    """Read a type of decision, printed ("Non-Key") or ticked; None if the value names neither type or both."""
    holds_type = _may_hold_type(field, value)
    if not holds_type and not fold(label or value).endswith("key decision"):
        return None
    ticked = ticked_option(value)
    if holds_type and ticked and _UNTICKED_KEY.search(value.translate(_BOXES)):
        return False
    answers = {match["non"] is None for match in _KEY_TYPE.finditer(ticked or value)}
    if len(answers) != 1:
        return None
    is_key = answers.pop()
    may_be_label = is_key and not label and len(value.split()) <= 2  # "Key Decision" without its answer
    return None if may_be_label else is_key


def _may_hold_type(field: str, value: str) -> bool:
    """Whether a field is one that gives the type of decision. A long purpose is prose, which may use "key" freely."""
    if field == "purpose":
        return len(value.split()) <= _MAX_TYPE_WORDS
    return field in ("status", "classification", "key_decision")


def is_key_decision_mark(text: str) -> bool:
    """Whether a line is only "(Key Decision)" or "(Non-key decision)"."""
    return _KEY_MARK.fullmatch(text) is not None


def is_non_key(text: str) -> bool:
    """Whether a text is only "Non-key" or "Non-Key Decision"."""
    return _NON_KEY.fullmatch(text) is not None


def states_key_decision(text: str) -> bool | None:
    """What "This is not a Key Decision" or "(Key Decision)" says; None for any other text."""
    if "ey " not in text and "EY " not in text:  # most paragraphs lack "key", "Key" and "KEY", and need no search
        return None
    match = _KEY_SENTENCE.search(text) or _KEY_MARK.fullmatch(text)
    return None if match is None else match["not"] is None
