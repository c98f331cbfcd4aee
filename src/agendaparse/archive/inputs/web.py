"""Read from web servers, with retries and a time limit.

fsspec's HTTP filesystem is not used, because it rewrites URLs, takes "?" for a glob and reports every status as
"not found".
"""

import asyncio
import io
import netrc
import os
import string
from base64 import b64encode
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from email.message import Message
from email.utils import collapse_rfc2231_value
from typing import Any, BinaryIO, Final
from urllib.parse import quote, urldefrag, urljoin, urlsplit

import aiohttp
import tenacity
from fsspec.asyn import get_loop, sync
from lxml import etree
from yarl import URL

from agendaparse import limits
from agendaparse.errors import DownloadTimeoutError, SourceError, UsageError
from agendaparse.utils.proxies import Login, proxy_for
from agendaparse.utils.retry_after import retry_after_seconds
from agendaparse.version import VERSION

ATTEMPTS: Final = 4
BACK_OFF_SECONDS: Final = 1.0  # before the second attempt; it doubles for each later one
MAX_REDIRECTS: Final = 10
MAX_HEADER_BYTES: Final = 1 << 18  # as much as browsers accept; security policies and cookies can be long

_BUSY: Final = frozenset({429, 503})
_TRANSIENT: Final = _BUSY | {408, 500, 502, 504}
_REDIRECTS: Final = frozenset({301, 302, 303, 307, 308})
_DROPPED: Final = (aiohttp.ClientConnectionError, aiohttp.ClientPayloadError)
_LEFT_AS_TYPED: Final = "".join(set(string.punctuation) - set('"<>'))
_HEADERS: Final = {"User-Agent": f"agendaparse/{VERSION}"}
_UNCOMPRESSED: Final = {"Accept-Encoding": "identity"}  # so that sizes and ranges are those of the file
_REMEDY: Final = "Check the URL in a browser. The next run tries it again."


@dataclass(frozen=True, slots=True)
class WebFile:
    """What a server says about a file.

    Attributes:
        name: The name that it suggests for saving the file, or None.
        size: Size in bytes, if known.
        modified: Entity tag or modification time, if known.
        is_zip: Whether it is served as a zip file.
        has_ranges: Whether parts of it can be requested.
    """

    name: str | None
    size: int | None
    modified: str | None
    is_zip: bool
    has_ranges: bool


def describe(url: str, seconds: float) -> WebFile:
    """Ask about a file without downloading it. Like all functions here, it raises `SourceError` on failure."""

    async def attempt(session: aiohttp.ClientSession) -> WebFile:
        try:
            async with _response(session, "HEAD", url, _UNCOMPRESSED) as response:
                return _web_file(response)
        except (aiohttp.ClientResponseError, aiohttp.ServerDisconnectedError) as error:
            if getattr(error, "status", None) in _BUSY:
                raise
        async with _response(session, "GET", url, _UNCOMPRESSED) as response:  # many servers answer only GET
            return _web_file(response)

    return _with_retries(attempt, url, seconds)


def download(url: str, file: BinaryIO, seconds: float, max_bytes: int | None = None) -> str:
    """Write the content of a URL to a file, and return the URL that it came from after redirects."""

    async def attempt(session: aiohttp.ClientSession) -> str:
        file.seek(0)
        file.truncate()
        async with _response(session, "GET", url) as response:
            async for block in response.content.iter_any():
                file.write(block)
                if max_bytes is not None and file.tell() > max_bytes:
                    raise SourceError(f"{url!r} is larger than {max_bytes >> 20} MB.")
            return str(response.url)

    return _with_retries(attempt, url, seconds)


def list_folder(url: str, seconds: float) -> list[str]:
    """Return the sorted URLs below a directory listing that it links to. Those of subfolders end in "/"."""
    page = io.BytesIO()
    base = download(url, page, seconds, limits.MAX_TEXT_BYTES).partition("?")[0]
    root = etree.HTML(page.getvalue().decode(errors="replace").encode(), etree.HTMLParser(encoding="utf-8"))
    found = set()
    if root is not None:
        for href in root.xpath("//a/@href"):
            with suppress(ValueError):  # not a URL
                link = urldefrag(urljoin(base, href.strip())).url
                path = link.partition("?")[0]
                if path.startswith(base) and path.rstrip("/") != base.rstrip("/"):  # a sort link leads to the listing
                    found.add(url + (path if path.endswith("/") else link).removeprefix(base).lstrip("/"))
    return sorted(found)


class RangeReader(io.RawIOBase):
    """A file on a server that supports range requests. Each read is one request."""

    def __init__(self, url: str, size: int, seconds: float) -> None:
        """Start at the beginning of the file."""
        self._url = url
        self._size = size
        self._seconds = seconds
        self._position = 0

    def readable(self) -> bool:
        """Return True."""
        return True

    def seekable(self) -> bool:
        """Return True."""
        return True

    def seek(self, offset: int, whence: int = io.SEEK_SET) -> int:
        """Move to a position, and return it."""
        self._position = offset + (0, self._position, self._size)[whence]
        return self._position

    def readinto(self, buffer: Any) -> int:
        """Fill a buffer, and return the number of bytes read."""
        count = min(len(buffer), self._size - self._position)
        if count <= 0:
            return 0
        headers = {**_UNCOMPRESSED, "Range": f"bytes={self._position}-{self._position + count - 1}"}

        async def attempt(session: aiohttp.ClientSession) -> bytes:
            async with _response(session, "GET", self._url, headers) as response:
                if response.status != 206:
                    raise SourceError(f"{self._url!r} cannot be read in parts.", remedy="Download it first.")
                return await response.content.readexactly(count)

        buffer[:count] = _with_retries(attempt, self._url, self._seconds)
        self._position += count
        return count


def _web_file(response: aiohttp.ClientResponse) -> WebFile:
    headers = response.headers
    return WebFile(
        _file_name(headers.get("Content-Disposition", "")),
        response.content_length,
        headers.get("ETag") or headers.get("Last-Modified"),
        response.content_type in ("application/zip", "application/x-zip-compressed"),
        headers.get("Accept-Ranges") == "bytes",
    )


def _file_name(disposition: str) -> str | None:
    """The suggested name. Unlike aiohttp's parser, the one for e-mail accepts spaces in a name without quotes."""
    headers = Message()
    headers["Content-Disposition"] = disposition
    names = [value for key, value in headers.get_params([], "Content-Disposition") if key == "filename"]
    return collapse_rfc2231_value(names[-1]) if names else None  # an encoded name comes after the plain one


@asynccontextmanager
async def _response(
    session: aiohttp.ClientSession, method: str, url: str, headers: Mapping[str, str] | None = None
) -> AsyncIterator[aiohttp.ClientResponse]:
    """Send a request. Redirects are followed here, because aiohttp would re-encode their URLs."""
    for _ in range(MAX_REDIRECTS + 1):
        options = _request_options(url, dict(headers or {}))
        async with session.request(method, _unchanged(url), allow_redirects=False, **options) as response:
            if response.status not in _REDIRECTS or "Location" not in response.headers:
                response.raise_for_status()
                yield response
                return
            url = urljoin(url, response.headers["Location"])
    raise aiohttp.ClientError("too many redirects")


def _request_options(url: str, headers: dict[str, str]) -> dict[str, Any]:
    """The proxy and the headers for one URL. Logins go in headers, because errors quote URLs."""
    target = urlsplit(url)
    if target.username is None:
        headers |= _login_header("Authorization", _netrc_login(url))
    proxy = proxy_for(url)
    if proxy is None:
        return {"headers": headers}
    if not proxy.url.startswith(("http:", "https:")):
        raise UsageError(f"{proxy.variable} is not an HTTP proxy.", remedy="Name one, or add the host to NO_PROXY.")
    for_proxy = _login_header("Proxy-Authorization", proxy.login or _netrc_login(proxy.url))
    if target.scheme == "https":  # the proxy reads only the request that opens the tunnel
        return {"headers": headers, "proxy": proxy.url, "proxy_headers": for_proxy}
    return {"headers": headers | for_proxy, "proxy": proxy.url}


def _netrc_login(url: str) -> Login | None:
    """The login that `.netrc` has for a URL's host. Its `default` login is not used, because any site would get it."""
    path = os.environ.get("NETRC", os.path.expanduser("~/_netrc" if os.name == "nt" else "~/.netrc"))
    try:
        machines = {host.lower(): entry for host, entry in netrc.netrc(path).hosts.items() if host != "default"}
        user, account, password = machines[urlsplit(url).hostname or ""]
    except OSError, UnicodeError, netrc.NetrcParseError, KeyError:
        return None
    return user or account, password


def _login_header(name: str, login: Login | None) -> dict[str, str]:
    return {name: f"Basic {b64encode(':'.join(login).encode()).decode()}"} if login else {}


def _unchanged(url: str) -> URL:
    """The URL as typed, on which a signature may depend. Only characters that cannot be sent are encoded."""
    parts = urlsplit(url)
    origin = URL(f"{parts.scheme}://{parts.netloc}")
    target = f"{parts.path}?{parts.query}" if parts.query else parts.path
    return URL(f"{origin}{quote(target, _LEFT_AS_TYPED, errors='surrogateescape')}", encoded=True)


def _with_retries[T](attempt: Callable[[aiohttp.ClientSession], Awaitable[T]], url: str, seconds: float) -> T:
    """Make an attempt, and repeat it after a transient error unless the wait would exceed the time limit."""
    retrying = tenacity.AsyncRetrying(
        retry=tenacity.retry_if_exception(_is_transient),
        wait=_seconds_to_wait,
        stop=tenacity.stop_after_attempt(ATTEMPTS) | tenacity.stop_before_delay(seconds),
        reraise=True,
    )

    async def run() -> T:
        async with aiohttp.ClientSession(
            headers=_HEADERS,
            timeout=aiohttp.ClientTimeout(),
            max_line_size=MAX_HEADER_BYTES,
            max_field_size=MAX_HEADER_BYTES,
        ) as session:
            return await asyncio.wait_for(retrying(attempt, session), seconds)

    try:
        result: T = sync(get_loop(), run)  # on fsspec's event loop, because a notebook already runs its own
    except UsageError as error:
        raise SourceError(f"{url!r} could not be downloaded: {error}", remedy=error.remedy) from error
    except (aiohttp.ClientError, OSError, EOFError, ValueError) as error:
        raise _source_error(error, url, seconds) from error
    return result


def _is_transient(error: BaseException) -> bool:
    if isinstance(error, aiohttp.ClientResponseError):
        return error.status in _TRANSIENT
    return isinstance(error, _DROPPED) and not isinstance(error, aiohttp.ClientSSLError)


def _seconds_to_wait(state: tenacity.RetryCallState) -> float:
    """What the server asks for in `Retry-After`, as seconds or as a date; else an exponential back-off."""
    error = state.outcome.exception() if state.outcome else None
    asked = retry_after_seconds((getattr(error, "headers", None) or {}).get("Retry-After", ""))
    return tenacity.wait_exponential(BACK_OFF_SECONDS)(state) if asked is None else asked


def _source_error(error: Exception, url: str, seconds: float) -> SourceError:
    if isinstance(error, TimeoutError):
        return DownloadTimeoutError.after(url, seconds)
    if isinstance(error, aiohttp.ClientResponseError):
        cause = f"HTTP {error.status} {error.message}".strip()
    else:
        cause = str(error) or type(error).__name__
    return SourceError(f"{url!r} could not be downloaded: {cause}.", remedy=_REMEDY)
