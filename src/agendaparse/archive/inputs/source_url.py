"""Give a paper that was downloaded its address, and resolve its links."""

from agendaparse.models import AgendaItem, AgendaPack
from agendaparse.readers.html.links import resolved
from agendaparse.url_secrets import without_login


def with_url(pack: AgendaPack, source: str, redirected: str | None = None) -> AgendaPack:
    """Set `source.url`, without a user name and password, and resolve the links of a meeting page against it.

    After a redirect, links are resolved against the `redirected` URL. A local file and a member of a zip file
    have no URL.
    """
    if "://" not in source or source.startswith(("zip://", "file://")):
        return pack
    url, base = without_login(source), redirected or source
    agenda = tuple(_with_full_links(item, base) if item.documents else item for item in pack.agenda)
    return pack.model_copy(update={"source": pack.source.model_copy(update={"url": url}), "agenda": agenda})


def _with_full_links(item: AgendaItem, base: str) -> AgendaItem:
    links = tuple(link.model_copy(update={"url": without_login(resolved(link.url, base))}) for link in item.documents)
    return item.model_copy(update={"documents": links})
