"""Match the two readers' declarations of one minute, and merge them."""

from collections.abc import Iterator, Sequence

from agendaparse.model_reader.merge.fields import merged_record
from agendaparse.model_reader.merge.reassigned import is_same_person
from agendaparse.model_reader.text import words_of
from agendaparse.models import Declaration
from agendaparse.models.common import by_page
from agendaparse.models.overlap import may_overlap


def has_same_declarer(declaration: Declaration, other: Declaration) -> bool:
    """Whether two declarations are of one person, or are both of a group such as "all Members"."""
    if declaration.person is None and other.person is None:
        return True
    return is_same_person(declaration.person, other.person)


def merged_declarations(ours: Sequence[Declaration], rules: Sequence[Declaration]) -> Iterator[Declaration]:
    """Complete the model's declarations. The readers may divide a member's words into different numbers of them."""
    for declaration in ours:
        own = _of_declarer(declaration, ours)
        theirs = _of_declarer(declaration, rules)
        near = [other for other in theirs if may_overlap(declaration.where, other.where)]
        if len(own) == len(theirs):
            yield merged_record(declaration, theirs[own.index(declaration)])
        elif near:
            yield merged_record(declaration, _share_of(_joined(near), declaration, own))
        else:
            yield declaration.model_copy(update={"person": theirs[0].person}) if theirs else declaration


def _of_declarer(declaration: Declaration, found: Sequence[Declaration]) -> list[Declaration]:
    """The declarations with the same name or, if there are none, with one that fits: "Ash" may be either of two."""
    fitting = [other for other in found if has_same_declarer(declaration, other)]
    return [other for other in fitting if _name(other) == _name(declaration)] or fitting


def _name(declaration: Declaration) -> list[str]:
    return words_of(declaration.person.name if declaration.person else declaration.who or "")


def _joined(declarations: Sequence[Declaration]) -> Declaration:
    """One declaration with the items of several, and the other details in which they do not differ."""
    values: dict[str, object] = {
        "items": tuple(dict.fromkeys(number for declaration in declarations for number in declaration.items)),
        "where": by_page(*(declaration.where for declaration in declarations)),
    }
    for name in ("interest", "kind", "withdrew"):
        if len({getattr(declaration, name) for declaration in declarations}) > 1:
            values[name] = None
    return declarations[0].model_copy(update=values)


def _share_of(rules: Declaration, declaration: Declaration, own: Sequence[Declaration]) -> Declaration:
    """The rules' declaration without the details that the answer has only in the member's other declarations."""
    others = [other for other in own if other != declaration]
    taken = {number for other in others for number in other.items}.difference(declaration.items)
    values: dict[str, object] = {"items": tuple(number for number in rules.items if number not in taken)}
    for name in ("kind", "withdrew"):
        value = getattr(rules, name)
        if value != getattr(declaration, name) and any(value == getattr(other, name) for other in others):
            values[name] = None
    return rules.model_copy(update=values)
