"""Read which of its appendices a report calls exempt. Such words close the appendix, and not the report."""

from collections.abc import Iterator
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.privacy.grounds import cited_ground
from agendaparse.grammar.privacy.marks import has_mark
from agendaparse.grammar.privacy.words import MARK, NOT_PUBLIC
from agendaparse.grammar.reports.appendices import APPENDICES, APPENDIX, with_label_in_digits

_NOUN = rf"(?:{APPENDICES}|{APPENDIX})"
_LABEL = r"(?: \d{1,2}[a-z]? | (?-i:[A-Z]\d?|[IVX]{2,4}) ) \b"
_NAMES = regex.compile(  # "exempt Appendices 2, 4 and 6 to 8"
    rf"""
    (?P<mark> (?<!non[\ -]) \b {NOT_PUBLIC} \s )? \b {_NOUN} \s (?P<span> {_LABEL} (?: (?:\sto\s|[-–]) {_LABEL} )? )
    (?: (?:,\s|,?\sand\s|\s&\s) (?:{APPENDIX}\s)? (?P<span> {_LABEL} (?: (?:\sto\s|[-–]) {_LABEL} )? ) ){{0,20}}
    """,
    regex.IX,
)
_RANGE = regex.compile(r"\sto\s|[-–]")
_END_OF_SENTENCE = regex.compile(r"(?<!\bpara)\.(?:\s|$)|\n", regex.IGNORECASE)
_IS_EXEMPT = regex.compile(  # "to this report is exempt", ", which contains confidential information"
    rf"""
    (?: \s (?:to|of) \s (?:this|the) \s (?:report|paper) )? (?: \s \( [^()]{{1,80}} \) )? (?: ,? \s (?:which|that) )?
    \s (?: (?:is|are|remains?) \s (?:\w+ly\s)? {MARK} (?!\sfrom\s(?!publi|disclos))
         | contains? \s {MARK} \s information | {MARK} (?=\W*$|\s(?:under|by)) ) \b
    """,
    regex.IX,
)
_STARTS_TITLE = regex.compile(r"\s*[-–—:(|\[\p{Lu}]")
_MENTION = regex.compile(rf"\b{_NOUN}\b", regex.IX)
_ATTACHED = regex.compile(rf"\b(?:{_NOUN}|attached|appended|below|overleaf)\b", regex.IX)
_IN_PART = regex.compile(  # without one of these, the words may be the title of the appendix itself
    r"""
    \b (?: is | are | only | contains? | yes | open | (?<!non-) public (?![\s-]excluded) | unrestricted | except
         | part(?:ly|ially)? \s exempt | (?:with|has|includes) \s (?:\w+\s)? (?:exempt|confidential) ) \b
    """,
    regex.IX,
)
_ITSELF = regex.compile(
    rf"""
      \b this \s {APPENDIX} \b | \b no \s {_NOUN} | \b (?:fully|wholly|including|as\sis|as\sare) \b
    | (?<! {_NOUN} .{{0,20}} \s (?:to|of) \s (?:this|the) \s | (?:open|public)\s )  # not "Appendix 2 to this report is"
      \b (?:report|paper) \s (?: (?:and|&) \s
                               | (?:is|contains) \s (?:\w+ly\s)? {MARK} (?!(?:\sinformation\sin)?\s{_NOUN}) )
    """,
    regex.IX,
)


def exempt_labels(text: str) -> Iterator[str]:
    """The labels of the appendices that a sentence or a list calls exempt, in lower case: "b" for "Appendix B"."""
    text = with_label_in_digits(text)
    for names, following in pairwise([*_NAMES.finditer(text), None]):
        if names is not None:
            rest = text[names.end() : following.start() if following else None].removeprefix(".")
            if names["mark"] or _calls_exempt(_END_OF_SENTENCE.split(rest, maxsplit=1)[0]):
                yield from _labels(names)


def named_labels(text: str) -> Iterator[str]:
    """The labels of all the appendices that a text names, in lower case."""
    return (label for names in _NAMES.finditer(with_label_in_digits(text)) for label in _labels(names))


def mentions_appendix(text: str) -> bool:
    """Whether a text has a word for an appendix."""
    return _MENTION.search(text) is not None


def refers_to_attachment(text: str) -> bool:
    """Whether a paragraph refers to something that is printed after it."""
    return _ATTACHED.search(text) is not None


def marks_only_appendices(marking: str) -> bool:
    """Whether a marking on a report leaves the report itself public: "Open, with an exempt appendix"."""
    return mentions_appendix(marking) and _IN_PART.search(marking) is not None and _ITSELF.search(marking) is None


def _calls_exempt(rest: str) -> bool:
    """Whether the words after the name of an appendix say that it is exempt, or are a title with a mark."""
    if _IS_EXEMPT.match(rest):
        return True
    return _STARTS_TITLE.match(rest) is not None and (has_mark(rest) or cited_ground(rest) is not None)


def _labels(names: regex.Match[str]) -> Iterator[str]:
    for span in names.captures("span"):
        ends = _RANGE.split(span.lower())
        yield from ends
        first, last = ends[0], ends[-1]
        if first.isdecimal() and last.isdecimal():
            yield from map(str, range(int(first) + 1, int(last)))
        elif len(first) == len(last) == 1:
            yield from map(chr, range(ord(first) + 1, ord(last)))
