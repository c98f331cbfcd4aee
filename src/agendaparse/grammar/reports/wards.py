"""Tell the names of wards from the other answers to "Wards affected"."""

from agendaparse.grammar import lazy_regex as regex

_NO_PARTICULAR_WARD = regex.compile(
    r"""(?ix)
      \b (?: all (?! \ (?:saints|hallows|souls) ) | every | whole | pob | holl ) \b  # "(All Wards)", not "All Saints"
    | \b (?: authority | borough | city | council | county | district | town ) [\ -]* wide \b
    | ^ \W* (?: n/?a | nil | no | none | not | various | dim ) \b                    # "No specific ward"
    | ^ \W* $
    """
)


def names_wards(text: str) -> bool:
    """Whether a text names particular wards, as opposed to all of them or none."""
    return _NO_PARTICULAR_WARD.search(text) is None
