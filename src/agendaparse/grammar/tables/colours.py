"""The names of fill colours: red, amber, green, blue or grey, strong or pale.

Councils use an office program's standard colours, its pale "good, bad, neutral" styles or their own palette, so the
hue decides, not a list of codes.
"""

from functools import lru_cache
from typing import Literal

Colour = Literal["red", "amber", "green", "blue", "grey"]

HUES: tuple[tuple[float, float, Colour], ...] = (
    (0, 17, "red"),
    (17, 63, "amber"),
    (63, 172, "green"),  # from lime; pure yellow is 60
    (185, 255, "blue"),
    (342, 360, "red"),
)
"""Ranges of hue in degrees, with their names."""
OTHER_HUES = ((172, 185, "turquoise"), (255, 320, "purple"), (320, 342, "pink"))
"""The hues that are a status only if a key says so."""
GRADES = frozenset({"red", "amber", "green"})

PALE = 0.32
"""Saturation below which a colour is a tint, which may be only the shading of a header or band."""
GREY = 0.07
"""Saturation below which a colour is grey."""
GREY_VALUES = (0.35, 0.97)
"""The values between which an unsaturated colour is grey, as opposed to black or white."""
DULL_SATURATION = 0.12
DULL_VALUE = 0.6
"""A colour below both is a dark grey with a slight cast, and has no name."""
PALE_VALUE = 0.75
"""Value above which a colour of low saturation is a tint."""
MUTED_VALUE = 0.74
"""A colour below this value is muted."""
PURE = 0.9
"""A green above this saturation is not muted, whatever its value."""
DARK = 0.30
"""Value below which a colour is too dark to classify."""


def hsv(rgb: int) -> tuple[float, float, float]:
    """Hue in degrees, saturation and value, both 0 to 1, of a colour 0xRRGGBB."""
    red = (rgb >> 16 & 255) / 255
    green = (rgb >> 8 & 255) / 255
    blue = (rgb & 255) / 255
    high, low = max(red, green, blue), min(red, green, blue)
    if high == low:
        return 0.0, 0.0, high
    span = high - low
    if high == red:
        hue = (green - blue) / span % 6
    elif high == green:
        hue = (blue - red) / span + 2
    else:
        hue = (red - green) / span + 4
    return hue * 60, span / high, high


@lru_cache(maxsize=1024)
def name_colour(rgb: int | None) -> Colour | None:
    """The name of a colour.

    Args:
        rgb: 0xRRGGBB, or None for no fill.

    Returns:
        The colour, or None for white, black and colours that mean no status.
    """
    if rgb is None:
        return None
    hue, saturation, value = hsv(rgb)
    if saturation < GREY:
        return "grey" if GREY_VALUES[0] < value < GREY_VALUES[1] else None
    if value < DARK or (saturation < DULL_SATURATION and value < DULL_VALUE):
        return None
    return next((colour for low, high, colour in HUES if low <= hue < high), None)


@lru_cache(maxsize=1024)
def plain_name(rgb: int | None) -> str | None:
    """The name of any colour, whether or not it can be a status; None for white and black."""
    hue, saturation, value = hsv(rgb or 0)
    others = (name for low, high, name in OTHER_HUES if low <= hue < high and saturation >= GREY and value >= DARK)
    return name_colour(rgb) or next(others, None)


@lru_cache(maxsize=1024)
def is_pale(rgb: int) -> bool:
    """Whether it is a tint: near enough to white that it may be mere shading."""
    _, saturation, value = hsv(rgb)
    return saturation < PALE and value > PALE_VALUE


@lru_cache(maxsize=1024)
def is_signal(rgb: int | None) -> bool:
    """Whether it is the red, amber or green of a traffic light, and not a muted brick, brown or olive."""
    _, saturation, value = hsv(rgb or 0)
    name = name_colour(rgb)
    return name in GRADES and (value >= MUTED_VALUE or (name == "green" and saturation > PURE))
