"""A member's request to have their own vote minuted, when the others are not named."""

from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.questions import QuestionReference, reference_in
from agendaparse.grammar.debates.votes import Side
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any

_REQUEST = regex.compile(
    r"""\(? (?:(?:In\ accordance|In\ terms|Under|Pursuant)\ [^,]{3,120},\ )? (?P<names>\p{Lu}[^;:]{2,200}?)
    \ (?:asked|requested|required|wished|wanted) (?=.{0,120}\b(?:record(?:ed)?|minuted|noted)\b) (?:\ \w+){0,12}?
    \ (?:s?he|they|his|her|their|as) (?:\ had|\ having)?      # that he voted against; that her abstention be recorded
    \ (?: (?P<noes>vot\w+(?:\ (?:to\ )?be\ recorded(?:\ as)?)?\ against|dissent) | abst(?:ain|ention) )""",
    regex.VERBOSE,
)


def find_dissent(text: str) -> Iterator[tuple[str, Side, QuestionReference]]:
    """Yield the names, the side and the question of each such request in a paragraph."""
    if not contains_any(text, ("record", "minuted", "noted")):
        return
    for _, sentence in sentences(text):
        if contains_any(sentence, (" against", " abst", " dissent")) and (request := _REQUEST.match(sentence)):
            side: Side = "noes" if request["noes"] else "abstentions"
            yield request["names"], side, reference_in(sentence[request.end() :])
