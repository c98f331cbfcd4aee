"""Tell whether a text denies the event that a word in it names, so that the event gives no record."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.text import contains_any

MAX_CLAUSE_CHARS = 120  # searched before the word

_STEMS = ("no", "n't", "n’t", "never", "neither", "declin", "refus", "unable", "unwilling", "fail", "deni", "without",
          "incorrect", "untrue", "would", "if", "whether", "unless")  # fmt: skip
_AUXILIARY = r"(?:was|were|is|are|be|been|being|has|have|had|having|did|could|would)"
_ADVERB = r"(?:\p{L}{2,20}ly|yet|then|ever|even|therefore|also|however|in\sfact)"
_SUBJECT_WORD = r"(?!(?:and|but|so|that|it|there)\b)[\p{L}\d£'’-]{1,30}+(?:(?<=\b(?-i:\p{Lu})\p{L}{0,3})\.)?"
_DENIAL = regex.compile(
    rf"""(?r)
    (?: (?: \b(?:not|never|cannot|without) | n['’]t )                                # was not, did not wish to
        (?:\s(?:\p{{L}}{{2,12}}\sto|to))?
      | \b(?:declined|refused|failed|unable|unwilling)\sto
      | \b(?:denied|incorrect|untrue|not\strue)\s(?:having|that(?:\s{_SUBJECT_WORD}){{1,4}})
      | \b(?:nobody|no[\s-]one)(?:\s(?:else|present))? (?:\s(?:was\s)?\p{{L}}{{2,12}}\sto)?
      | \bno\s(?:other\s)?(?:members?|{ANY_CLLR})(?:\s(?:present))?
      | \b(?:none|neither)(?:\sof(?:\s{_SUBJECT_WORD}){{1,4}})?(?=\s{_AUXILIARY}\s|\s(?-i:\p{{Ll}}))
      | (?:\bneither(?:\s{_SUBJECT_WORD}){{1,5}}\s|(?:^|[,;]\s))nor(?:\s{_SUBJECT_WORD}){{1,4}} | \b(?:neither|nor)
      | (?<!\b(?:{_AUXILIARY}|with|\p{{L}}{{2,20}}ing|to\s\p{{L}}{{2,12}})\s) \b(?:(?-i:[Nn]o)(?![.\s]*\d)|nothing)
        (?:\s(?!the\b|this\b){_SUBJECT_WORD}){{0,3}}                                 # no motion
        (?:\s(?:to|of|for|on)(?:\s{_SUBJECT_WORD}){{1,6}})? \s{_AUXILIARY}           # to sell the pier was
      | \bwould\shave                                                               # it did not happen either
      | \b(?:if|whether|unless)(?:\s(?:{_SUBJECT_WORD}|it)){{1,4}}
    )
    (?:\s(?:{_AUXILIARY}|{_ADVERB})){{0,4}} \s$""",
    regex.IGNORECASE | regex.VERBOSE,
)


def is_denied(text: str, start: int) -> bool:
    """Return whether the words before the verb at an offset say that it did not happen, or only suppose that it did.

    A denial in another clause does not count: "There being no objection, Cllr Ash moved". Nor does one after the
    verb: "It was resolved not to".
    """
    before = text[max(0, start - MAX_CLAUSE_CHARS) : start]
    return contains_any(before.lower(), _STEMS) and _DENIAL.match(before) is not None
