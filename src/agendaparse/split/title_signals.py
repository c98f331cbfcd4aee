"""The signals in the lines of a title block, which are the same in every format."""

from collections.abc import Callable
from functools import lru_cache

from agendaparse.grammar.paper_lines import (
    END_LABELS,
    MAIN_LABELS,
    Feature,
    Features,
    Labelled,
    labels_in,
)
from agendaparse.split.signals import Signal

MIN_LABEL_POINTS = 4  # of a report's title block
FULL_LABEL_POINTS = 5


def title_signals(found: Features) -> list[Signal]:
    """The signals in the features of a candidate."""
    return list(_signals_in(found))


@lru_cache(maxsize=1024)  # most pages start with the same few features
def _signals_in(found: Features) -> tuple[Signal, ...]:
    rules = _RULES.items()
    return tuple(signal for signal, rule in rules if (rule in found if isinstance(rule, Feature) else rule(found)))


def _label_points(found: Features) -> int:
    """Two for each main label, such as "Subject:", and one for each other, such as "Wards:"."""
    return len(found & MAIN_LABELS) + len(labels_in(found - END_LABELS))


def _names_meeting(found: Features) -> bool:
    """A body and a date: "Cabinet, 4 May 2031"."""
    return Feature.BODY in found and Feature.DATE in found


def _is_titled(found: Features) -> bool:
    """A meeting, an author, or two main labels."""
    return _names_meeting(found) or Labelled.AUTHOR in found or len(found & MAIN_LABELS) > 1


def _names_issuer(found: Features) -> bool:
    """A line such as "Orlemoor District Council", or a meeting."""
    return Feature.ISSUER in found or _names_meeting(found)


def _has_attendance(found: Features) -> bool:
    """The label "Present:" under a date or a heading of minutes."""
    return Feature.ATTENDANCE in found and not found.isdisjoint({Feature.DATE, Feature.MINUTES})


def _names_chair(found: Features) -> bool:
    """A meeting, and "Ann Ash (Chair)" without a label."""
    return Feature.CHAIR in found and _names_meeting(found) and not _has_attendance(found)


def _names_author(found: Features) -> bool:
    """A meeting and "Report of the Clerk", with hardly any other label."""
    return Labelled.AUTHOR in found and _names_meeting(found) and _label_points(found) < MIN_LABEL_POINTS


def _has_report_labels(found: Features) -> bool:
    """Labels such as "Subject:" and "From:". Any paper may have "Date:"."""
    has_main_label = not found.isdisjoint(MAIN_LABELS - {Labelled.DATE})
    return has_main_label and _label_points(found) >= MIN_LABEL_POINTS and not _has_attendance(found)


def _has_full_labels(found: Features) -> bool:
    """Labels that say what a report is and whom it is for or from: "To:", "Subject:" and "Wards:"."""
    if len(found & MAIN_LABELS) < 2 or _label_points(found) < FULL_LABEL_POINTS or _has_attendance(found):
        return False
    return (
        not found.isdisjoint({Labelled.COMMITTEE, Feature.BODY, Feature.APPENDIX})
        or {Labelled.TITLE, Labelled.AUTHOR} <= found
    )


def _names_form(found: Features) -> bool:
    """The heading "Record of Decision", or a meeting's "Supplementary Agenda"."""
    if {Feature.EMPHASIS, Feature.DECISION_RECORD} <= found:
        return True
    return (
        _names_meeting(found) and Feature.ISSUER in found and not found.isdisjoint({Feature.AGENDA, Feature.SUPPLEMENT})
    )


def _has_first_section(found: Features) -> bool:
    """The heading "Purpose" under a title. Minutes have such headings too, but no labels."""
    may_be_report = Feature.MINUTES not in found or not found.isdisjoint(MAIN_LABELS)
    return Feature.FIRST_SECTION in found and may_be_report and _is_titled(found)


def _restarts_numbering(found: Features) -> bool:
    """Paragraph 1 under the title block of a report."""
    is_report = Feature.FIRST_SECTION in found or not found.isdisjoint(MAIN_LABELS)
    return Feature.NUMBERING_RESTARTS in found and is_report and _is_titled(found)


def _continues_numbering(found: Features) -> bool:
    """Paragraph 4 above and 5 below. The next meeting or an appendix may continue the numbers."""
    return Feature.NUMBERING_CONTINUES in found and Feature.ENCLOSURE not in found and not _has_attendance(found)


_RULES: dict[Signal, Feature | Callable[[Features], bool]] = {
    Signal.KIND_OF_PAPER_NAMED: Feature.KIND_OF_PAPER,
    Signal.DISPLAY_TITLE: Feature.EMPHASIS,
    Signal.DATE: Feature.DATE,
    Signal.COUNCIL_OR_COMMITTEE: _names_issuer,
    Signal.ATTENDANCE: _has_attendance,
    Signal.CHAIR_NAMED: _names_chair,
    Signal.AUTHOR_NAMED: _names_author,
    Signal.REPORT_LABELS: _has_report_labels,
    Signal.FULL_SET_OF_LABELS: _has_full_labels,
    Signal.HEADING_OF_AN_ENCLOSURE: Feature.ENCLOSURE,
    Signal.NAME_OF_A_FORM: _names_form,
    Signal.END_MATTER_OF_A_REPORT: Feature.END_MATTER,
    Signal.FIRST_SECTION_OF_A_REPORT: _has_first_section,
    Signal.NUMBERING_RESTARTS: _restarts_numbering,
    Signal.NUMBERING_CONTINUES: _continues_numbering,
}
