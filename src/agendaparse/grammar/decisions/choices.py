"""A choice, which is a decision in the same forms as an approval: "chose", "opted for", "gave the go-ahead".

People also choose their words, and places are selected for pilots. So a choice counts only if the sentence says who
made it, or if it is of something that a meeting chooses between, such as a quote.
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any

_STEMS = ("chose", "opted", "selected", "ahead", "green light", "went for", "went with", "settled on")  # a cheap test
_GO_AHEAD = r"the \s (?: go[\s-]ahead | green\slight )"
_OFFERED = r"\b (?: quot(?:e|ation) | tender | option | estimate | design | contractor | supplier ) s? \b"
_CHOICE = regex.compile(
    rf"""\b (?<! \bco[\s-] )
    (?: (?P<task> chose | opted ) (?= \s (?:not\s)? to \s (?! comment | speak | vote | abstain | attend | ask ) )
      | chose (?! \s (?:not|to) \b ) | opted \s for | gave \s {_GO_AHEAD} (?: \s (?:for|to) )?
      | (?<! \b (?: was | were | been | be ) \s (?:\w+ly\s)? )
        selected (?= \s (?: the | an? | option | (?-i:\p{{Lu}}\w*) ) \b )
      | (?: went \s (?:for|with) | settled \s on ) (?= \s (?:\S+\s){{0,3}} {_OFFERED} )
      | (?<= {_OFFERED} (?: \s (?:from|of|by) (?:\s\S+){{1,6}} | \s \w\w? )? \s (?:was|were) \s (?:\w+ly\s)? )
        (?: chosen | selected | given \s {_GO_AHEAD} ) ) \b""",
    regex.IX,
)


def may_choose(text: str) -> bool:
    """Return whether a text has the past form of a verb of choosing."""
    return contains_any(text.lower(), _STEMS) and _CHOICE.search(text) is not None


def choice_as_approval(sentence: str) -> str:
    """Reword a choice as an approval, so that the rules for approvals can judge who made it, and when."""
    if not may_choose(sentence):
        return sentence
    return _CHOICE.sub(lambda choice: "decided" if choice["task"] else "approved", sentence)
