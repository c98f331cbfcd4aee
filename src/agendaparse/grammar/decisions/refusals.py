"""A refusal, which is a decision in the same forms as an approval: "was not approved", "declined to approve"."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.sentences import last_sentence
from agendaparse.grammar.text import contains_any, fold
from agendaparse.grammar.values import lower_case

_PAST_FORMS = {
    "accept": "accepted", "adopt": "adopted", "agree": "agreed", "appoint": "appointed", "approve": "approved",
    "authorise": "authorised", "award": "awarded", "confirm": "confirmed", "endorse": "endorsed", "grant": "granted",
    "ratify": "ratified", "recommend": "recommended", "support": "supported", "uphold": "upheld",
}  # fmt: skip
_UNANIMOUSLY = r"(?:unanimously|by\s(?:all|every\w*)\b)"  # "not agreed by all" denies only that
_NEGATED_VERB = regex.compile(
    rf"""\b
    (?: (?: did\s(?:therefore\s)?not | didn['’]t | (?:declined|refused)\sto ) \s (?P<base>{regex.any_of(_PAST_FORMS)})
      | not \s (?P<past>{regex.any_of(_PAST_FORMS.values())}) ) \b
    (?! \s (?:yet|of|upon|about|wh(?:en|ether|o|at|ich|ere)|how|in\s(?:his|her)) \b  # "did not agree when to start"
      | (?<=agree) \s (?: on | that | with(?!\sthe\s(?:\S+\s)?recommendation) ) \b    # a difference of opinion
      | (?<=agree) \W*$
      | \s (?: without | in\sadvance | {_UNANIMOUSLY} ) \b                            # it denies only how or when
      | [^,;.]{{0,60}} \s (?:until|unless) \b )""",
    regex.IX,
)
_TURNED_DOWN = regex.compile(  # only of a request or a proposal: not "numbers declined", "the wall was not supported"
    rf"""\b(?:
      declined (?!\sto\b)                                           # not "declined to comment"
    | turned\sdown
    | not\s(?:agreed|approved|granted|supported|accepted) (?!\s(?:to|that|yet|until|in\s(?:his|her)|{_UNANIMOUSLY})\b)
    )\b""",
    regex.IX,
)
_MEETING_DECLINES = regex.compile(  # but not "Members declined the opportunity to speak"
    rf"""\b (?: members | {CLLRS} | council | committee | cabinet ) \s (?:\w+ly\s)? (?: declined | turned\sdown )
    \s (?! our \b ) (?:\S+\s){{1,2}} (?: offer | application | proposal | tender | bid ) s? \b""",
    regex.IX,
)
_STEMS = ("not ", "didn", "declined", "refused", "turned")  # a cheap test before those two
_PROPOSAL = regex.compile(r"(?:The|This|An?)\s(?:\S+\s)?(?:proposal|recommendation|application)s?\b.*\b(?:was|were)\s")
_APPLICATION = regex.compile(r"\b(?:applications?|bids?|claims?|appeals?)\b", regex.IGNORECASE)
_REQUEST = regex.compile(
    r"""\b(?: request\w* | donations? | grants? | invitation | quot(?:e|ation)s?
      | ask(?:ed|ing)\s(?:for|to|if|whether) | (?:applied\sfor|seeking)\s(?:funding|support|permission) )\b""",
    regex.IX,
)
_OWN_REQUEST = regex.compile(  # which another body turned down
    r"""\b(?: we\b | our\b | (?:council|committee|clerk|[pc]c)(?:['’]s|\s(?=request|application|bid))
      | (?:council|committee|clerk|chair\w*|[pc]c)\s(?:ha[ds]\s)?
        (?:applied|asked|requested|wrote|written|contacted|approached|submitted)    # The Clerk wrote to Highways
      | (?:request|application|bid|invitation)\s(?:(?:was|had\sbeen)\s)?(?:(?:made|sent|submitted)\s)?
        to\s(?:the\s)?(?-i:\p{Lu})                                                  # a request was made to the County
      | lottery | unfortunately | disappoint\w+ )""",
    regex.IX,
)
_OFFER = regex.compile(r"(?i)\b(?:offer\w*|(?:could|can)\sbe)\b")  # what is declined may be this and not the request


def may_refuse(text: str) -> bool:
    """Return whether a text denies a verb of approving, which need not be a past form: "did not approve"."""
    return contains_any(text.lower(), _STEMS) and _NEGATED_VERB.search(text) is not None


def mentions_request(text: str) -> bool:
    """Return whether a text speaks of something that was asked for, such as a grant."""
    return _REQUEST.search(text) is not None


def refusal_as_approval(sentence: str, before: str) -> str:
    """Reword a refusal as an approval, so that the rules for approvals can judge it.

    Any other sentence is returned as it is, and so is the refusal of something that the council itself asked for.

    Args:
        sentence: A sentence such as "The plan was not adopted" or "The choir asked for £40 - not agreed".
        before: The text before it in its paragraph, whose last sentence may state the request.
    """
    if not contains_any(sentence.lower(), _STEMS) or sentence.startswith("If "):
        return sentence
    negated = _NEGATED_VERB.search(sentence)
    if negated is not None and negated["base"]:  # its subject says whose refusal it is
        return _NEGATED_VERB.sub(_affirmed, sentence)
    if negated is None and _MEETING_DECLINES.search(sentence):  # so does this one's
        return _TURNED_DOWN.sub("approved", sentence)
    if negated is None and _TURNED_DOWN.search(sentence) is None:
        return sentence
    request = f"{last_sentence(before)} {sentence}"
    is_request = mentions_request(request)
    if (is_request or _APPLICATION.search(request)) and _OWN_REQUEST.search(request):
        return sentence
    is_offer = _REQUEST.search(sentence) is None and _OFFER.search(request) is not None
    if _PROPOSAL.match(sentence) or (is_request and not is_offer):
        sentence = _TURNED_DOWN.sub("approved", sentence)
    return _NEGATED_VERB.sub(_affirmed, sentence)


def _affirmed(verb: regex.Match[str]) -> str:
    return verb["past"] or _PAST_FORMS[fold(lower_case(verb["base"]))]
