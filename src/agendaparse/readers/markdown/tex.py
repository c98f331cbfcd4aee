r"""Restore the ordinals, sums and footnote marks that converters mistake for formulas: `$1^{\text{st}}$`."""

from agendaparse.grammar import lazy_regex as regex

_FORMULA = regex.compile(
    r"(?<![\\\w$])\$(?!\s)"  # the opening sign, but not that of "US$5" or "$ 5"
    r"(?P<tex>[^$\n]{1,80})"  # "$4^{th}$"
    r"(?<![\s\\])\$(?![\d$])"  # the closing sign, but not a second price: "$5 or $6", "$5-$6"
)
_FONT_COMMAND = regex.compile(r"\\(?:text(?:bf|it|rm)?|math(?:bf|it|rm))\s?\{([^{}]*)\}|\\rm ?")
_SCRIPT = regex.compile(r"(?P<mark>[_^])(?:\{(?P<text>[^{}]*)\}|(?P<text>\w))")
_SYMBOLS = {r"\pounds": "£", r"\%": "%", r"\&": "&amp;", r"\times": "×", r"\pm": "±", r"\,": " ", "{,}": ","}


def without_tex(text: str) -> str:
    """Replace simple inline TeX by text and HTML. Dollar amounts and real formulas are left as they are."""
    return _FORMULA.sub(_as_text, text) if "$" in text else text


def _as_text(formula: regex.Match[str]) -> str:
    text: str = _FONT_COMMAND.sub(lambda command: command[1] or "", formula["tex"])
    for command, symbol in _SYMBOLS.items():
        text = text.replace(command, symbol)
    text = _SCRIPT.sub(lambda script: f"<sup>{script['text']}</sup>" if script["mark"] == "^" else script["text"], text)
    is_simple = text != formula["tex"] and "\\" not in text and "{" not in text
    return text if is_simple else str(formula.group())
