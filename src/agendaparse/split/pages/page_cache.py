"""Cache a function's result on the page that it describes. Pages are examined before the split and again during it."""

from collections.abc import Callable
from functools import wraps
from typing import cast

from agendaparse.document import PageLayout
from agendaparse.grammar.vocabulary import active


def cached_on_page[T](function: Callable[[PageLayout], T]) -> Callable[[PageLayout], T]:
    """Call a function at most once for each page and vocabulary."""

    @wraps(function)
    def look_up(page: PageLayout) -> T:
        key = (function, active())
        if key not in page.features:
            page.features[key] = function(page)
        return cast("T", page.features[key])

    return look_up
