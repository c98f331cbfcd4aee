"""Characters of symbol fonts, which Word stores by their code in the font and not as Unicode."""

_PRIVATE = 0xF000  # Word adds this to the code of a character in a symbol font

_LATIN = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
_GREEK = "ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖαβχδεφγηιϕκλμνοπθρστυϖωξψζ"
_SYMBOL = {
    **{ord(letter): letter for letter in " !#%&()*+,-./0123456789:;<=>?[]_{|}"},
    **dict(zip(map(ord, _LATIN), _GREEK, strict=True)),
    **dict(enumerate("€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…", 0xA0)),
    **dict(enumerate("®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊〈®©™∑", 0xD2)),
    0x5C: "∴",
    0x7E: "∼",
    0xBE: "—",
}
_WINGDINGS_BULLETS = {0x20: " ", 0xB7: "•", 0xA7: "▪", 0xD8: "➢"}


def is_symbol_font(font: str) -> bool:
    """Whether a font is Symbol or Wingdings. Wingdings 2 and 3 keep their letters, as they do in a PDF."""
    name = font.lower()
    return name.startswith(("symbol", "wingdings")) and not name.endswith(("2", "3"))


def decode_symbol(code: int, font: str) -> str:
    """The character that a symbol font draws for a code. Wingdings' pictures keep their private-use code point."""
    if code > 0xFF and code & 0xFF00 != _PRIVATE:
        return chr(min(code, 0xFFFD))
    known = _SYMBOL if font.lower().startswith("symbol") else _WINGDINGS_BULLETS
    return known.get(code & 0xFF, chr(_PRIVATE | code & 0xFF))
