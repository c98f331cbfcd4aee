"""Attendance that names only those who were away: "Present: All members except Cllr Elm"."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import AttendanceKind, has_only_label_words, split_at_labels
from agendaparse.grammar.attendance.substitutions import MENTIONS_SUBSTITUTE
from agendaparse.grammar.names.titles import ANY_CLLR

WHO_CLAUSE = regex.compile(r",?\swho\s.*")
_ALL_EXCEPT = regex.compile(
    r"""(?ix) (?P<label>[\p{L}\ ]{4,30}?[:\s–-]{1,4})? (?:all|every(?:one|body)|full)\b (?P<who>[\p{L}\ ]{0,60}?) ,?\s
    (?P<bracket>\()? (?: except(?:ing|\sfor)? | apart\sfrom | other\sthan | with\sthe\sexception\sof | save(?:\sfor)? )
    [:-]{0,2} (?:\s|$)"""
)
_NAME_OF_BODY = regex.compile(r"\bof(?:\sthe)?(?:\s(?:\p{Lu}\p{Ll}+|and))+")
_ABSENCE = regex.compile(r"absen|apolog", regex.IGNORECASE)
_TIME_OR_MANNER = regex.compile(r"\b(?:late|arrived|joined|left|in\sperson|remotely|online|virtually)\b")
_PLUS = regex.compile(r",?\s(?:plus|together\swith)\s")
_COMPLETE_NAME = regex.compile(rf"\b(?!{ANY_CLLR})\p{{Lu}}\p{{Ll}}+[.)]*$")  # so the names do not wrap
_SENT_APOLOGIES = regex.compile(r"\bwho\s(?:(?!no)\w+\s){0,3}apolog")

StatusAndText = tuple[AttendanceKind | None, str]


def split_at_exception(line: str) -> list[StatusAndText]:
    """Split a line into those who were away, those present besides, and other text, whose status is None."""
    match = _ALL_EXCEPT.match(line)
    if match is None or not _says_all_attended(match):
        return [(None, line)]
    names, *labelled = split_at_labels(line[match.end() :])
    others: list[StatusAndText] = [(None, text) for text in labelled]
    if _TIME_OR_MANNER.search(match.group() + names):
        return others
    if MENTIONS_SUBSTITUTE.search(names) or names.lower().startswith("item"):  # it also names people who came
        return [(None, line)]
    status: AttendanceKind = "apologies" if _SENT_APOLOGIES.search(names) else "absent"
    names, *also_present = _PLUS.split(names, maxsplit=1)
    if also_present or others or _COMPLETE_NAME.search(names):
        others.insert(0, ("present", "".join(also_present)))  # the list that the exception interrupted
    if match["bracket"]:
        names = names.rstrip(".").removesuffix(")")
    return [(status, WHO_CLAUSE.sub(".", names)), *others]


def _says_all_attended(match: regex.Match[str]) -> bool:
    """Whether the words before "except" state presence, unlike "All were absent" or "All members voted"."""
    words = f"{match['label'] or ''} members {_NAME_OF_BODY.sub('', match['who'])}"
    return has_only_label_words(words) and _ABSENCE.search(match.group()) is None
