"""The HTTP header `Retry-After`."""

import datetime as dt
import re
from email.utils import parsedate_to_datetime


def retry_after_seconds(header: str) -> float | None:
    """Return how long a server asks to wait, in seconds or until a date. It is None if the header has neither."""
    if re.fullmatch(r"\d+(?:\.\d+)?", header.strip()):
        return float(header)
    try:
        until = parsedate_to_datetime(header)
    except OverflowError, ValueError:
        return None
    until = until.replace(tzinfo=until.tzinfo or dt.UTC)  # one of HTTP's three forms of date has no zone
    return max(0.0, (until - dt.datetime.now(dt.UTC)).total_seconds())
