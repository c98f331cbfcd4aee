"""A request that is turned down, which is a decision in the same forms as one that is granted."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.sentences import last_sentence

_REFUSAL = regex.compile(
    r"""\b(?:
      declined (?!\sto\b)                                           # not "declined to comment"
    | turned\sdown
    | not\s(?:agreed|approved|granted|supported|accepted) (?!\s(?:to|that|yet|until|in\s(?:his|her))\b)
    )\b""",
    regex.IX,
)
_REQUEST = regex.compile(
    r"""\b(?: request\w* | donations? | grants? | invitation | quot(?:e|ation)s?
      | ask(?:ed|ing)\s(?:for|to|if|whether) | (?:applied\sfor|seeking)\s(?:funding|support|permission) )\b""",
    regex.IX,
)
_OWN_REQUEST = regex.compile(  # which another body turned down
    r"""\b(?: we | our | (?:council|committee|clerk|[pc]c)(?:['’]s|\s(?=request|application|bid))
      | (?:council|committee|clerk|chair\w*|[pc]c)\s(?:ha[ds]\s)?
        (?:applied|asked|requested|wrote|written|contacted|approached|submitted)    # The Clerk wrote to Highways
      | (?:request|application|bid|invitation)\s(?:(?:was|had\sbeen)\s)?(?:(?:made|sent|submitted)\s)?
        to\s(?:the\s)?(?-i:\p{Lu})                                                  # a request was made to the County
      | lottery | unfortunately | disappoint\w+ )""",
    regex.IX,
)
_OFFER = regex.compile(r"(?i)\b(?:offer\w*|(?:could|can)\sbe)\b")  # what is declined may be this and not the request


def refusal_as_approval(sentence: str, before: str) -> str:
    """Reword the refusal of somebody's request as its approval, so that the rules for approvals can judge it.

    Any other sentence is returned as it is.

    Args:
        sentence: A sentence such as "The request was declined" or "The choir asked for £40 - not agreed".
        before: The text before it in its paragraph, whose last sentence may state the request.
    """
    if _REFUSAL.search(sentence) is None:
        return sentence
    request = f"{last_sentence(before)} {sentence}"
    if _REQUEST.search(request) is None or _OWN_REQUEST.search(request) is not None:
        return sentence
    if _REQUEST.search(sentence) is None and _OFFER.search(request) is not None:
        return sentence
    return _REFUSAL.sub("approved", sentence)
