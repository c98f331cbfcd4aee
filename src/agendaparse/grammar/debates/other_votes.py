"""Recognise a vote that the minutes only tell of: a poll of the public, or a vote at another body's meeting."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.move_cues import find_move_cues
from agendaparse.grammar.debates.votes import parse_vote
from agendaparse.grammar.decisions.cues import find_cues
from agendaparse.grammar.decisions.predicates import SPEECH_VERB
from agendaparse.grammar.decisions.sentences import ACCOUNT_CHARS, ItemContext, find_decision_sentences
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.meetings.parish_meetings import mentions_parish_meeting
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.sentences import last_sentence
from agendaparse.grammar.text import contains_any

_PUBLIC = r"""
    (?: (?:members\ of\ the\ )?public | residents | parishioners | villagers | electors | audience | neighbours
      | floor | households | tenants | parents | traders | (?:plot|allotment)\ ?holders )\b"""
_MENTIONS_PUBLIC = regex.compile(rf"\b{_PUBLIC}", regex.IX)
_PUBLIC_VOTES = regex.compile(
    rf"""
      \b(?:hands|poll|vote|ballot) \ (?:was\ \w+\ )? (?:of|among(?:st)?|by|from)
        \ (?: (?:\w+\ ){{0,2}} {_PUBLIC} | (?P<pronoun>them\b) )                  # a show of hands among residents
    | (?:^|,\ ) (?:(?:the|local|\d+)\ ){{0,2}} {_PUBLIC} \ (?:(?:present|then|had)\ )*
        (?: voted | were\ (?:polled|balloted|in\ favour|\d) )                     # The residents present voted
    | \basked\ (?:the\ )? {_PUBLIC} \ (?:present\ )? (?:for\ a\ show|to\ vote)    # asked the public to vote
    | \b{_PUBLIC} \ (?:present\ )? were\ asked\ (?:for\ a\ show|to\ vote)         # Residents were asked to vote
    | ^of\ (?:\w+\ ){{1,3}} {_PUBLIC}                                             # Of the 40 residents, 30 were for
    | ^(?P<pronoun>they)\ (?:then\ )?voted""",
    regex.IX,
)
_SURVEY_RESULT = regex.compile(
    r"""
      ^(?:(?:the\ )?results?\ of\ )? (?!(?:a|the)\ poll\ was)                     # members may demand a poll too
        (?:(?!(?:for|to|on|of)\b)[\w'’]+\ ){0,3}
        (?:survey|poll|consultation|questionnaire|referendum|responses|replies) \ (?:[\w'’]+\ ){0,6}?
        (?: showed | gave | found | produced | returned | resulted | drew         # The online survey showed
          | (?:was|were|had|received):?\ \d )                                     # The replies were 40 for
    | ^in\ (?:[\w'’]+\ ){1,3} (?:survey|poll|consultation|referendum)\b           # In the parish poll""",
    regex.IX,
)
_SURVEY_HELD = regex.compile(
    r"""(?:an?|the)\ (?:\w+\ ){0,2} (?:survey|consultation|questionnaire|referendum)\ (?:\w+\ ){0,6}?
        (?:was|had\ been)\ (?:held|carried\ out|conducted|sent)  # A survey of the village had been carried out""",
    regex.IX,
)
_LEADS_TO_REPLIES = regex.compile(
    r"""(?:the\ )? (?:results?\ of\ (?:the\ )?)? (?:(?<=the\ )\w+\ )?
        (?: survey | consultation | questionnaire | referendum | responses | replies | letters | representations )\b
        [^.]* :-?$""",
    regex.IX,
)
_NAME = rf"""
    (?P<name> (?: (?!the\b) (?-i:\p{{Lu}}[\w'’]*|district|borough|county|school)\ ){{1,5}}
              (?:{BODY_NOUN}|club|association|society|trust|governors|AGM) )\b
    (?! ['’]s\ (?!(?:\w+\ ){{0,2}}(?:meeting|{BODY_NOUN})) )  # not "at the Bowls Club's request"
"""
_BODY_VOTES = regex.compile(
    rf"""
    (?: ^ | \b{SPEECH_VERB}\ (?:that\ )? )
    (?: at\ (?:(?:the|a)\ )? (?:(?:last|recent)\ )? (?:meeting\ of\ (?:the\ )?)? {_NAME}  # At the County Council
      | (?:the\ )? {_NAME} \ (?:had\ )? (?:voted|approved|refused|rejected|passed)\b )   # The Bowls Club voted""",
    regex.IX,
)
_ATTENDED = regex.compile(rf"\battended\ (?:the|a)\ (?:meeting\ of\ the\ )?{_NAME}", regex.IX)
_MEMBERS = regex.compile(rf"\b(?:members(?!\ of\ the\ public)|{CLLRS}|the\ (?:council|committee))\b", regex.IX)
_RETURNS_TO_MEETING = regex.compile(
    rf"""(?:\b(?:and|but|so)|;) \ (?: it\ was | we\b | {_MEMBERS.pattern} | the\ (?:motion|proposal|vote\ to)\b )
       | \bwhich\ was\ put\b  # The Finance Committee had approved the budget, which was put to the vote""",
    regex.IX,
)
_POLL_TAKEN = regex.compile(r"\b(?:taken|took|held|conducted|asked|polled|voted)\b")  # and not only discussed
_GIVES_COUNT = regex.compile(r"\d|There (?:was|were)\b|(?:The|Its) result")
_GIVES_VOTE = regex.compile(r"They\b|(?:The|Their|Its) vot")
_OPEN_MEETINGS = ("parish meeting", "town meeting", "village meeting", "general meeting", "assembly")


def is_vote_of_others(sentence: str, before: str, context: ItemContext) -> bool:
    """Return whether the vote in a sentence is not this meeting's. `before` is the text that leads up to it."""
    previous = last_sentence(before[-ACCOUNT_CHARS:].rstrip())
    if _names_other_voters(sentence, previous, context):
        account = sentence
    elif _is_announced(sentence, previous, context):
        account = f"{previous} {sentence}"
    else:
        return False
    if _RETURNS_TO_MEETING.search(sentence):
        return False
    return not (find_move_cues(account) or find_cues(account))  # "RESOLVED to hold a poll of residents (5 for)"


def introduces_replies(text: str, context: ItemContext) -> bool:
    """Return whether a text leads into counts that are not votes: "The replies to the survey were as follows:"."""
    lead_in = last_sentence(text[-ACCOUNT_CHARS:].rstrip())
    if not _LEADS_TO_REPLIES.match(lead_in) or "vot" in lead_in.lower():
        return False
    return not (_involves_meeting(lead_in, context) or find_move_cues(lead_in) or find_cues(lead_in))


def _names_other_voters(sentence: str, previous: str, context: ItemContext) -> bool:
    if body := _BODY_VOTES.search(sentence):
        return _is_other_body(body["name"], context)
    is_poll = _SURVEY_RESULT.match(sentence) is not None or _is_of_public(sentence, previous, context)
    is_at_visit = contains_any(sentence, (" where ", " which ", " voted ")) and _is_visit(sentence, context)
    return (is_poll or is_at_visit) and not _involves_meeting(sentence, context)


def _is_announced(result: str, previous: str, context: ItemContext) -> bool:
    """Whether the sentence before a result says that others voted: "A straw poll of the public was taken".

    "The vote" after a survey is this meeting's, and so is a bare count after a visit.
    """
    if _GIVES_COUNT.match(result):
        is_news = _SURVEY_HELD.match(previous) is not None
    elif _GIVES_VOTE.match(result):
        is_news = _is_visit(previous, context)
    else:
        return False
    is_poll = _POLL_TAKEN.search(previous) is not None and _is_of_public(previous, "", context)
    return (is_news or is_poll) and parse_vote(previous) is None and not _involves_meeting(previous, context)


def _is_of_public(sentence: str, previous: str, context: ItemContext) -> bool:
    """Whether the public votes. At a meeting of electors or a tenants' panel, that is the meeting's own vote."""
    voters = _PUBLIC_VOTES.search(sentence)
    if voters is None:
        return False
    meeting = context.committee or ""
    if (
        mentions_parish_meeting(meeting)
        or _MENTIONS_PUBLIC.search(meeting)
        or contains_any(meeting.lower(), _OPEN_MEETINGS)
    ):
        return False
    return not voters["pronoun"] or bool(_MENTIONS_PUBLIC.search(previous) and not _MEMBERS.search(previous))


def _is_visit(sentence: str, context: ItemContext) -> bool:
    """Whether somebody attended the meeting of another body."""
    body = _ATTENDED.search(sentence)
    return body is not None and _is_other_body(body["name"], context)


def _is_other_body(name: str, context: ItemContext) -> bool:
    """A committee may call itself by a shorter or longer name than its title has, or speak for its council."""
    if context.is_other_council(name):
        return True
    own = (context.committee or "").lower()
    kind = name.lower().split()[-1]
    return bool(own) and kind != "council" and kind not in own and not context.is_called(name)


def _involves_meeting(text: str, context: ItemContext) -> bool:
    """Whether a text also has this meeting's members, or one of its decisions, so that the vote may be theirs."""
    return _MEMBERS.search(text) is not None or any(find_decision_sentences(text, context))
