"""Count the labels of a report on a page.

The weights for kinds of paper are fitted to this count, so do not add a label to these patterns. Add it to
`label_words`: an author's label or a title's label from there, or from a profile, counts too.
"""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.reports.appendices import APPENDICES
from agendaparse.grammar.reports.label_words import Field
from agendaparse.grammar.reports.labels import line_field
from agendaparse.grammar.vocabulary import cached

# Each pattern is one label, which counts once on a page.
TITLE_LABELS = tuple(
    regex.either(source)
    for source in (
        r"^(?:joint )?report (?:of|by|author|title|subject)\b",
        r"^report to\b",
        r"^from\s*:|^by\s*(?::|$)",
        rf"^to\s*(?::|$)|^to (?:the )?(?!commission|board){BODY_NOUN}\b",  # not as verbs
        r"^subject\b|^pwnc\b",
        r"^status\b",
        r"^(?:is this a )?key (?:or non-key )?decision\b",
        r"^classification\b",
        r"^(?:wards?|electoral divisions?)\b",
        r"^(?:date of )?(?:meeting|committee)\b",
        r"^decision maker\b",
        r"^title\b(?! of (?:the )?(?:documents?|papers?)\b)|^teitl\b",
        r"^date\b|^dyddiad\b",
        r"^agenda item\b|^item no\b",
        r"^adroddiad\b",
        r"^(?:past|future) pathway\b",
    )
)
END_LABELS = tuple(
    regex.either(source)
    for source in (
        r"^(?:contact|lead|responsible|reporting) officer\b|^officer (?:contact|presenting)\b|^contact\b",
        r"^background papers\b|^papurau cefndir\b",
        rf"^{APPENDICES}\b",
    )
)
"""Labels that are at the end of a report at least as often as in its title block."""
REPORT_LABELS = (
    TITLE_LABELS
    + END_LABELS
    + tuple(
        regex.either(source)
        for source in (
            r"^portfolio\b|^(?:lead )?cabinet member\b",
            r"^purpose\b",
            r"^for the attention of\b",
            r"^(?:document )?(?:author|owner)(?:s|\(s\))?\s*(?::|$)",
            r"^file (?:no|number|ref|reference)\b",
            r"^for\s*:|^for (?:decision|information|noting|discussion)$",
            r"^(?:\d+ ?\W? )?(?:officer )?recommendations?\b",
            r"^executive summary\b|^summary\b",
            r"^director(?:ate)?\b",
            r"^(?:financial|legal) implications\b",
            r"^application (?:no|number|ref|reference|type)\b",
            r"^(?:proposal|proposed development|development)\b",
            r"^(?:site|location|site address|address)\b",
            r"^(?:applicant|agent)\b",
        )
    )
)
ANY_REPORT_LABEL = regex.either(*(pattern.pattern for pattern in REPORT_LABELS))
_USUAL_LABELS: dict[Field | None, str] = {"author": "From:", "report_author": "Author:", "title": "Title:"}


def label_count(texts: Sequence[str], *, besides: Sequence[regex.Pattern[str]] = ()) -> int:
    """The number of different report labels that texts start with, not counting those in `besides`."""
    return len({label for text in texts for label in _labels_at_start(text)}.difference(besides))


@cached(maxsize=512)  # several tests read the top of each page
def _labels_at_start(text: str) -> tuple[regex.Pattern[str], ...]:
    if not ANY_REPORT_LABEL.match(text):  # one pattern rules out most texts
        usual = _USUAL_LABELS.get(line_field(text)) if ":" in text else None
        return _labels_at_start(usual) if usual else ()
    return tuple(label for label in REPORT_LABELS if label.match(text))
