"""Take the logins, keys and signatures out of URLs, and keep the parameters that name a paper."""

import re
from hashlib import sha256
from typing import Final
from urllib.parse import unquote

_LOGIN: Final = re.compile(
    r"""(?<=://) (?<!zip://) (?<!file://)
    (?: [^/?#:\[\s]* : (?: [^/?#]* | (?!/|\d+[/?#]) [^:@]* ) @    # the password may have a "/", but is no port or ARN
      | (?<!abfs://) (?<!abfss://) (?<!az://) [^/?#\s]* @ )       # a lone name may be a token; Azure's is a container
    | (?<=Port\ could\ not\ be\ cast\ to\ integer\ value) \ as\ '[^']*'    # the start of such a password, in an error
    """,
    re.VERBOSE,
)
_QUERY: Final = re.compile(
    r"""(?P<path> (?<!zip) (?<!file) :// (?: (?!://) [^?#\n] )* ) \?
    (?P<query> (?: (?! ['"] (?:[\s.,:)]|$) | \s\S*:// ) [^#\n] )* )    # up to a closing quote, or the next URL
    """,
    re.VERBOSE,
)
_RANDOM: Final = r"(?! (?-i:[-_+a-z]*)$ | [\da-f]{8}-[-\da-f]{27}$ ) .{20}"  # not words, a GUID or a short id
_KEY: Final = re.compile(  # A plain "key" is not among them, since it names a paper or is part of a public link.
    rf"""(?: [^=]*[-_;] )? (?: (?P<signature> sig|signature|hmac )={_RANDOM} | (?: pwd|credentials?|jwt )= )
    | [^=]* (?: passw(?:or)?d | secret | (?:api|access|auth|subscription)[-_]?key (?:id)? )=
    | [^=]* sess(?:ion)?_?id={_RANDOM}
    """,
    re.VERBOSE | re.IGNORECASE,
)
_TOKEN: Final = re.compile(rf"[^=]* (?: token= | auth={_RANDOM} )", re.VERBOSE | re.IGNORECASE)  # may name the paper
_TERMS_OF_SIGNATURE: Final = re.compile(  # These change with each signing, so they would give a paper many addresses.
    r"(?:(?i:x-amz-[-\w]+|x-goog-[-\w]+|expires)|GoogleAccessId|Key-Pair-Id|Policy|s[eiprstv]|sip|spr|srt|sk\w+)="
)
_NAMES_PAPER: Final = re.compile(r"\.(?:pdf|docx?|odt|rtf|txt|md|eml|msg|zip)\?|[?&](?:doc\w*|file)?id=", re.IGNORECASE)


def without_login(text: str) -> str:
    """Take the user name, the password and any key or signature out of each URL in a text."""
    return _without_keys(_LOGIN.sub("", text))


def _without_keys(text: str) -> str:
    """Clean the query of each URL in a text. A second call changes nothing."""
    return _QUERY.sub(_address, text)


def _address(url: re.Match[str]) -> str:
    """A URL with only its ordinary parameters. If nothing else names the paper, a token leaves its digest."""
    parameters = url["query"].split("&")
    is_signed = any(key and key["signature"] for key in map(_KEY.match, parameters))
    kept = []
    for parameter in parameters:
        if _KEY.match(parameter) or (is_signed and _TERMS_OF_SIGNATURE.match(parameter)):
            continue
        decoded = unquote(parameter)  # it may be another URL
        if not _TOKEN.match(parameter) and _without_keys(decoded) == decoded:
            kept.append(parameter)
        elif not _NAMES_PAPER.search(url[0]):
            kept.append(f"digest={sha256(parameter.encode(errors='replace')).hexdigest()[:16]}")
    return f"{url['path']}?{'&'.join(kept)}" if kept else url["path"]
