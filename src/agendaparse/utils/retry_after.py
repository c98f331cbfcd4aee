"""The HTTP header `Retry-After`."""

from __future__ import annotations

import datetime as dt
import re
from email.utils import parsedate_to_datetime


def retry_after_seconds(header: str) -> float | None:
    """Return how long a server asks to wait, in seconds or until a date. It is None if the header has neither."""
    if re.fullmatch(r"\d+(?:\.\d+)?", header.strip()):
        return float(header)
    try:
        return max(0.0, (parsedate_to_datetime(header) - dt.datetime.now(dt.UTC)).total_seconds())
    except (TypeError, ValueError):  # no date, or one without a time zone
        return None
