"""Find the report whose recommendation a minute repeats. A clerk may misprint its number, but not its wording."""

from collections.abc import Sequence

from agendaparse import limits
from agendaparse.matching.titles import Terms, numbers_of_references, paper_numbers, similarity, terms_of, words_only
from agendaparse.models import MinuteItem, Minutes, Report
from agendaparse.models.typed_queries import number_key

MIN_WORDS = 6  # of a recommendation; many reports have the same short one
MIN_REPEATED = 0.75  # share of its words that the decisions have
MIN_OWN_TITLE = 0.85  # similarity of the titles of a report and a minute that is plainly about it


def repeated_reports(minutes: Minutes, reports: Sequence[Report]) -> dict[int, list[Report]]:
    """Return the copies of the report that each minute repeats, by the index of the minute.

    Many recommendations follow a formula. So the minute must repeat no other report, no other minute may repeat the
    report or have its title, and the minute must not be about a report that is missing. It is not if the repeated words
    include the report's subject, or if it cites another of the reports.
    """
    reports = [report for report in reports if report.recommendations and report.date in (None, minutes.date)]
    if not 0 < len(reports) * len(minutes.items) <= limits.MAX_MATCHING_PAIRS:
        return {}
    names = terms_of(minutes.council) | terms_of(minutes.committee)
    decided = [_words(" ".join(found.text for found in minute.resolutions)) for minute in minutes.items]
    repeated: dict[int, list[Report]] = {}
    clear = set()
    without_subject: list[tuple[Report, int]] = []
    for report in reports:
        asked = _words(" ".join(found.text for found in report.recommendations)) - names
        indexes = [index for index, words in enumerate(decided) if _repeats(words, asked)]
        for index in indexes:
            repeated.setdefault(index, []).append(report)
        if len(indexes) != 1 or _has_other_minute(report, minutes, indexes[0]):
            continue
        (index,) = indexes
        subject = terms_of(report.title) & asked
        if subject and subject <= decided[index]:
            clear.add(index)
        else:
            without_subject.append((report, index))
    others = [minute for index, minute in enumerate(minutes.items) if index not in repeated]
    for report, index in without_subject:
        if _cites_another(minutes.items[index], report, reports, others):
            clear.add(index)
    return {index: repeated[index] for index in clear if len({terms_of(own.title) for own in repeated[index]}) == 1}


def _words(text: str) -> Terms:
    return words_only(terms_of(text))


def _repeats(decided: Terms, asked: Terms) -> bool:
    return len(asked) >= MIN_WORDS and len(asked & decided) >= MIN_REPEATED * len(asked)


def _has_other_minute(report: Report, minutes: Minutes, index: int) -> bool:
    scores = [_similarity_of_titles(report, minute) for minute in minutes.items]
    return max(scores) >= MIN_OWN_TITLE and max(scores) > scores[index]


def _cites_another(minute: MinuteItem, report: Report, reports: Sequence[Report], others: Sequence[MinuteItem]) -> bool:
    """Whether a minute has the number of another report, and its title does not bear that number out.

    `others` are the minutes that repeat no report. If one has this report's number, no number is misprinted.
    """
    cited = [other for other in reports if _has_number_of(minute, other)]
    if not cited or any(_has_number_of(one, report) for one in (minute, *others)):
        return False
    return max(_similarity_of_titles(other, minute) for other in cited) <= _similarity_of_titles(report, minute)


def _has_number_of(minute: MinuteItem, report: Report) -> bool:
    """Whether a minute prints a report's agenda item, or the number of its paper."""
    if minute.agenda_item and number_key(minute.agenda_item) == number_key(report.agenda_item or ""):
        return True
    return not paper_numbers([minute.title or ""]).isdisjoint(numbers_of_references([report.reference]))


def _similarity_of_titles(report: Report, minute: MinuteItem) -> float:
    return similarity(_words(report.title or ""), _words(minute.title or ""))
