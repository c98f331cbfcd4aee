"""Regular English plurals, for messages."""


def plural(noun: str, count: int) -> str:
    """The form of a noun that goes with a count: "page" for 1, otherwise "pages"."""
    if count == 1:
        return noun
    return "bodies" if noun == "body" else f"{noun}s"
