"""Choose the proxy for a URL from the environment, for downloads and for a model's server.

The HTTP libraries can do this themselves, but they fail on a variable that the URL does not need, and their errors
quote its value, which may hold a password.
"""

from contextlib import suppress
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from ipaddress import ip_address, ip_network
from urllib.parse import quote, unquote, urlsplit
from urllib.request import getproxies, proxy_bypass

from agendaparse.errors import UsageError

Login = tuple[str, str]
"""A user name and a password."""


@dataclass(frozen=True, slots=True)
class Proxy:
    """A proxy server.

    Attributes:
        variable: The environment variable that names it.
        url: Its address without the login, so that it can be shown.
        login: The login in the variable, or None.
    """

    variable: str
    url: str
    login: Login | None = field(repr=False)

    @property
    def url_with_login(self) -> str:
        """The address for a library that takes no separate login."""
        if self.login is None:
            return self.url
        user, password = (quote(part, safe="") for part in self.login)
        return self.url.replace("://", f"://{user}:{password}@")


def proxy_for(url: str, *, use_all_proxy: bool = False) -> Proxy | None:
    """Return the proxy for an http or https URL, or None for a direct connection.

    Args:
        url: The URL to request.
        use_all_proxy: Whether `ALL_PROXY` applies if the URL's scheme has no variable.

    Raises:
        UsageError: The variable is not an address.
    """
    target = urlsplit(url)
    proxies = getproxies()
    key = "all" if use_all_proxy and target.scheme not in proxies else target.scheme
    host = target.hostname or ""
    port = target.port or (443 if target.scheme == "https" else 80)
    if key not in proxies or proxy_bypass(f"{host}:{port}"):
        return None
    if any(_exempts(entry, target.scheme, host, port) for entry in proxies.get("no", "").lower().split(",")):
        return None
    return _parse(f"{key.upper()}_PROXY", proxies[key].strip())


def _exempts(entry: str, scheme: str, host: str, port: int) -> bool:
    """Match the entries of `NO_PROXY` that `proxy_bypass` ignores: wildcards, URLs and ranges of addresses."""
    own_scheme, _, pattern = entry.strip().rpartition("://")
    if own_scheme not in ("", "all", scheme):
        return False
    with suppress(ValueError):
        return ip_address(host) in ip_network(pattern, strict=False)
    pattern = pattern.partition("/")[0].replace("[", "").replace("]", "") or ("*" if own_scheme else "")
    return fnmatchcase(host, pattern) or fnmatchcase(f"{host}:{port}", pattern)


def _parse(variable: str, value: str) -> Proxy:
    """Parse "[scheme://][user:password@]host[:port]". The login is split off first, because it may hold "/" or "#"."""
    scheme, separator, rest = value.partition("://")
    if not (separator and scheme.isalnum()):
        scheme = "http"
        rest = value
    login, _, host = rest.rpartition("@")
    user, _, password = map(unquote, login.partition(":"))
    with suppress(ValueError):
        address = urlsplit(f"{scheme}://{host}")
        if address.hostname and address.port != 0:
            return Proxy(variable, f"{address.scheme}://{address.netloc}", (user, password) if login else None)
    raise UsageError(f"{variable} is not the address of a proxy.", remedy="Set it to http://HOST:PORT, or unset it.")
