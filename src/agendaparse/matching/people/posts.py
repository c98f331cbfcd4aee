"""Tell from the title or post in a row of `attendance` that somebody may not be a member of the body."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.names.person import HONORARY_POST, is_clerk, post_kind
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.names.words import POLICE, PRINCIPAL_COUNCILS

ATTENDING: Final = ("present", "virtual")
"""The values of `attendance.status` for a member who attended."""
MEMBER_STATUSES: Final = (*ATTENDING, "apologies", "absent")
"""Those for a member who was expected."""
IN_ATTENDANCE: Final = (*ATTENDING, "also_present", "officer")
"""Those for anyone who was there."""

_PARLIAMENTARY: Final = frozenset({"MP", "MSP", "MS"})
_PRINCIPAL_COUNCILLOR: Final = regex.compile(
    rf"""(?ix) \b
    (?: (?:{regex.any_of(PRINCIPAL_COUNCILS)}|unitary|ward) \s  # "County Councillor"
      | [BCD] /?                                                # "CCllr", "D/Cllr"
    ) {ANY_CLLR}"""
)


def is_principal_councillor(entry: Mapping[str, Any]) -> bool:
    """Whether somebody is listed as a councillor of a county, district or the like."""
    return any(_PRINCIPAL_COUNCILLOR.search(text) for text in (entry["office"], entry["position"]) if text)


def is_staff(entry: Mapping[str, Any]) -> bool:
    """Whether somebody is listed as an officer. Those who join online are `virtual`, but have a job title."""
    if entry["status"] == "officer":
        return True
    if entry["office"] or not entry["position"]:
        return False
    return entry["status"] == "virtual" or is_clerk(entry["position"])


def may_be_member(entry: Mapping[str, Any]) -> bool:
    """Whether somebody is listed among those present or absent, and not as an officer."""
    return entry["status"] in MEMBER_STATUSES and not is_staff(entry)


def has_outside_post(entry: Mapping[str, Any]) -> bool:
    """Whether somebody is listed with the post of an officer or a visitor.

    Most posts show this only in a parish or town council, because the members of a board have posts of every kind.
    """
    if is_staff(entry):
        return True
    if not is_local_council(entry["council"] or entry["committee"] or ""):
        return False
    if is_principal_councillor(entry) or is_visitor(entry):
        return True
    position = entry["position"] or ""
    return not entry["office"] and not HONORARY_POST.match(position) and post_kind(position) in ("paid", "external")


def is_visitor(entry: Mapping[str, Any]) -> bool:
    """Whether somebody at a parish council is listed only as a county councillor, a police officer or the like."""
    if entry["office"]:
        return _PRINCIPAL_COUNCILLOR.search(entry["office"]) is not None
    is_police = entry["name"].partition(" ")[0].lower().replace(".", "") in POLICE
    is_in_parliament = not _PARLIAMENTARY.isdisjoint(entry["post_nominals"] or ())
    return is_police or is_in_parliament or is_principal_councillor(entry)
