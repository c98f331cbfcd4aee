"""A choice, which is a decision in the same forms as an approval: "chose", "opted for", "gave the go-ahead".

People also choose their words, and places are selected for pilots. So a choice counts only if the sentence says who
made it, or if it says which quote, option or the like was chosen.
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any

_STEMS = (  # a cheap test
    "chose", "opted", "declined", "selected", "picked", "ahead", "green light", "went for", "went with", "settled on",
)  # fmt: skip
_GO_AHEAD = r"(?: the | their | its ) \s (?: go[\s-]ahead | green\slight )"
_OFFERED = r"\b (?: quot(?:e|ation) | tender | option | estimate | design | contractor | supplier ) s? \b"
_CONDUCT = r"""
    (?: comment | speak | discuss | vote | abstain | attend | ask | answer | stand | remain | leave | take\spart ) \b
"""
_CHOICE = regex.compile(
    rf"""\b (?<! \bco[\s-] )
    (?: (?P<task> chose | opted | declined ) (?= \s (?:not\s)? to \s (?! {_CONDUCT} ) )   # "chose to repair it"
      | chose (?! \s (?:not|to) \b ) | opted \s (?: for | against )
      | gave \s (?:\S+\s){{0,3}}? {_GO_AHEAD} (?: \s (?:for|to) )?                         # "gave him the go-ahead"
      | (?<! \b (?: was | were | been | be ) \s (?:\w+ly\s)? )
        selected (?= \s (?: the | an? | option | (?-i:\p{{Lu}}\w*) ) \b )
      | (?: went \s (?:for|with) | settled \s on | picked (?!\sup\b) ) (?= \s (?:\S+\s){{0,3}} {_OFFERED} )
      | (?<= {_OFFERED} (?: \s (?:from|of|by) (?:\s\S+){{1,6}} | \s \w\w? ) \s (?:was|were) \s (?:\w+ly\s)? )
        (?: chosen | selected | given \s {_GO_AHEAD} )                                    # "Option B was chosen"
      | (?<= \b (?:was|were) \s (?:\w+ly\s)? )
        (?: chosen | selected ) (?= \s as \s (?:\w+\s){{0,2}} {_OFFERED} ) ) \b            # "as the contractor"
    """,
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
