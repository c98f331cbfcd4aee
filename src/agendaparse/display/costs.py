"""What a report says that it will cost, in its own words."""

from agendaparse.display.printed_lines import printed_lines
from agendaparse.display.view import Line, Outline, OutlineLine, shortened
from agendaparse.display.wording import cited_range, joined
from agendaparse.grammar.numbers.sums import sums_in
from agendaparse.grammar.sentences import sentences
from agendaparse.models import Implication, Report

MAX_COST_CHARS = 600  # of the sentence on the cost; a longer one is usually a table
MAX_OPENING_CHARS = 400  # of implications without a sum
_FINANCE = ("financ", "resource", "ariannol", "151", "treasurer")  # in the heading of an implication


def cost(report: Report) -> Outline | Line | None:
    """The first sentence with a sum in the financial implications, or else their opening, which may say "none".

    A report may have a hundred other sums. If it asks for something, it is said when no implications were read.
    """
    financial = [implication for implication in report.implications if _is_financial(implication)]
    for implication in financial:
        texts = (text for line in printed_lines(report, implication.text) for _, text in sentences(line.text))
        if with_sum := next(filter(sums_in, (shortened(text, MAX_COST_CHARS) for text in texts)), None):
            return _quoted(with_sum, implication)
    if financial:
        return _quoted(shortened(financial[0].text, MAX_OPENING_CHARS), financial[0])
    return Line("No financial implications were read.", "faint") if report.recommendations else None


def _is_financial(implication: Implication) -> bool:
    heading = implication.kind.casefold().replace("human resource", "")
    return bool(implication.text) and any(word in heading for word in _FINANCE)


def _quoted(text: str, implication: Implication) -> Outline:
    return Outline([OutlineLine(text)], joined((implication.kind, cited_range(implication.where))))
