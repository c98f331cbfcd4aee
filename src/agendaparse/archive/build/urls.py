"""Record in a pack the URL that its file was fetched from."""

from __future__ import annotations

import re
from urllib.parse import urljoin

from agendaparse.models import AgendaItem, AgendaPack

_CREDENTIALS = re.compile(r"^(\w+://)[^/?#:@]*:[^/?#@]*@")


def with_url(pack: AgendaPack, source: str) -> AgendaPack:
    """Set `source.url`, without a user name and password, and resolve the links of a meeting page against it.

    A local file and a member of a zip file have no URL.
    """
    if "://" not in source or source.startswith(("zip://", "file://")):
        return pack
    url = _CREDENTIALS.sub(r"\1", source)
    agenda = tuple(_with_full_links(item, url) if item.documents else item for item in pack.agenda)
    return pack.model_copy(update={"source": pack.source.model_copy(update={"url": url}), "agenda": agenda})


def _with_full_links(item: AgendaItem, base: str) -> AgendaItem:
    try:
        links = tuple(link.model_copy(update={"url": urljoin(base, link.url)}) for link in item.documents)
    except ValueError:  # a link is not a URL
        return item
    return item.model_copy(update={"documents": links})
