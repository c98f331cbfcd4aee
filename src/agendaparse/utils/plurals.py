"""English plurals, for messages."""


def plural(noun: str, count: int) -> str:
    """The form of a noun that goes with a count: "page" for 1, otherwise "pages"."""
    if count == 1:
        return noun
    if noun == "person":
        return "people"
    if noun.endswith(("body", "entry", "signatory")):
        return f"{noun[:-1]}ies"
    return f"{noun}es" if noun.endswith("ch") else f"{noun}s"
