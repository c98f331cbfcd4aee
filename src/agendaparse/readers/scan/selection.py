"""Decide which pages need OCR: those without text, and those whose text is unusable."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from agendaparse.document import Notice, Page, Run
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.readers.scan.misreadings import find_misreadings
from agendaparse.readers.undecodable import has_undecodable_words

SAMPLE_RUNS = (12, 40)  # how many of a page's first runs are checked, in two attempts
MIN_COMMON_WORDS = 2  # common words in those runs that show a known language
MIN_TOKENS = 20  # the fewest words needed to judge a page
SAMPLE = 500  # the number of characters sampled
MIN_LAYER_TOKENS = 60  # the fewest words needed to judge the language of a scanner's text layer
MIN_COMMON_SHARE = 0.03  # with a lower share of common words, a text is neither English nor Welsh
MIN_PROSE_SHARE = 0.72  # of plausible words in a usable text layer
MIN_TABLE_SHARE = 0.85
GIBBERISH = 0.47  # the share of plausible words below which visible text is gibberish
MIN_JUMBLED_SHARE = 0.4  # of its words are jumbles of symbols; a table of codes has fewer
MIN_IMPROVEMENT = 0.1  # how much higher that share must be for OCR to replace a text layer

MIN_CHARACTERS = 40  # the fewest characters needed to judge a page
GARBLED = 0.3  # the share of them that is unmapped
MIN_KEPT_SHARE = 0.75  # of them, in a reading that replaces undecodable text

COLUMN_GAP_EMS = 1.5  # the width of a gap between cells
MIN_COLUMN_GAPS = 4  # so many gaps make a table

_UNMAPPED = regex.compile(r"[\p{Cc}\p{Cn}\p{Co}\uFFFD]")
_TOKEN = regex.compile(
    r"""[(\[“\"‘']*
        (?: [A-Z]?[\p{Ll}]+ | [\p{Lu}]+                         # "budget", "(Cabinet),", "NHS"
          | [\p{L}]+ (?: ['’&/-] [\p{L}]+ )+                    # "Vice-Chair", "and/or"
          | [£€$]? \d [\d,.:/%–-]* (?:st|nd|rd|th|am|pm)?       # "£1,250.00", "21st", "7.30pm"
        )
        [)\]”\"’'.,;:!?]*
      | [•–—&-]                                                 # "•", "&"
    """,
    regex.VERBOSE,
)
_LEGIBLE = regex.compile(
    r"""[a-z]{3} | \d [.,]? \d      # "clerk@example.org", "DC/30/12", "-£1.2m"
      | ^ [A-Z\d/]+ $               # "KPI1", "N/A"
      | ^ (.) \1* $                 # "✓", "**"
    """,
    regex.VERBOSE,
)
_VOWEL = regex.compile(r"[aeiouyw]", regex.IGNORECASE)
_COMMONEST = frozenset(
    "a an and are as at be by for from has have in is it its of on or that the this to was were will with"
    " ar am ac bod ei eu gan i o oedd sydd wedi y yn yr".split()
)


def is_garbled(page: Page) -> bool:
    """Whether many characters are control or private-use codes, as from a font without a Unicode map."""
    text = "".join([run.text for run in page.runs])
    if len(text) < MIN_CHARACTERS or (text.isprintable() and "\ufffd" not in text):
        return False  # fast path for most pages
    return sum(map(text.count, _UNMAPPED.findall("".join(set(text))))) > GARBLED * len(text)


def has_undecodable_text(page: Page) -> bool:
    """Whether any visible words, even one line, are in a font without a Unicode map."""
    return has_undecodable_words(" ".join([run.text for run in page.runs if not run.hidden]))


def is_jumbled(page: Page) -> bool:
    """Whether a page is gibberish even without OCR to confirm it, and not just a table of codes, sums or ticks."""
    runs = [run for run in page.runs if not run.hidden]
    if not _is_gibberish(runs):
        return False
    tokens = _text(runs).split()
    return sum(not _LEGIBLE.search(token) for token in tokens) >= MIN_JUMBLED_SHARE * len(tokens)


def keeps_most_text(reading: Sequence[Run], original: Sequence[Run]) -> bool:
    """Whether another reading of a page has about as many characters, and so did not just skip the hard ones."""
    kept, printed = (len(" ".join(_text(runs).split())) for runs in (reading, original))
    return kept >= MIN_KEPT_SHARE * printed


def needs_ocr(page: Page, *, garbled: bool = False, anew: bool = False) -> bool:
    """Whether a page's text can only be had by OCR.

    Args:
        page: The page as the reader returned it.
        garbled: Whether its text is known to be unusable, by `is_garbled`, `has_undecodable_text` or
            `copier_faults`.
        anew: Whether to replace a scanner's hidden text layer even if it is usable.
    """
    if page.problem:
        return False
    own = runs_without_stamps(page)
    if not own or own[0].hidden:
        if not (page.mostly_images or page.has_outlined_text) or not all(run.hidden for run in own):
            return False
        return anew or not own or garbled
    return garbled or _is_gibberish(own)


def copier_faults(pages: Sequence[Page]) -> dict[int, str]:
    """The fault of each page whose copier's text has one, by page number."""
    return {page.number: fault for page in pages if (fault := _copier_fault(page))}


def _copier_fault(page: Page) -> str | None:
    """Why the text that a copier added to a scan will not do in place of OCR; None if no reason is apparent."""
    if page.confidence is not None or not (page.mostly_images or page.has_outlined_text):
        return None
    hidden = [run for run in page.runs if run.hidden]
    is_layer = hidden and all(run.hidden for run in runs_without_stamps(page))
    # Some copiers put ordinary text under the picture, but one odd word in such text may be as printed.
    if len(find_misreadings(_text(page.runs))) >= (1 if hidden else 2) or (is_layer and _is_poor(_text(hidden))):
        return "has misread words"
    return "lacks the rules and colours of its table" if is_layer and _has_table(hidden) else None


def _has_table(runs: Sequence[Run]) -> bool:
    """Whether text is in columns. One of colours has no text but its header."""
    margin = min(run.box.x1 for run in runs)  # the gap after an item's number does not count
    gaps = [(a, b) for a, b in pairwise(runs) if b.box.x0 - a.box.x1 > COLUMN_GAP_EMS * b.box.height]
    has_status = any(is_known_header(b.text) and column_role(b.text) == "status" for _, b in gaps)
    return has_status or sum(a.box.x0 > margin for a, _ in gaps) >= MIN_COLUMN_GAPS


def copier_notices(pages: Sequence[Page], faults: Mapping[int, str]) -> Iterator[Notice]:
    """Warn of each scan whose copier's text OCR did not replace, starting with those that have a fault."""
    without_ocr = [page for page in pages if page.confidence is None]
    for page in without_ocr:
        if fault := faults.get(page.number):
            message = f"The copier's text on PDF page {page.number} {fault}. Try --ocr, which reads the scan again."
            yield Notice("ocr-uncertain", message, page.number)

    # Text that looks right is uncertain too: its confidence is unknown, and 3 for 8 leaves no trace.
    for page in without_ocr:
        if page.images and page.number not in faults and _has_only_hidden_text(page):
            message = f"PDF page {page.number} is a scan, and the copier's text on it may be misread. Try --ocr."
            yield Notice("ocr-uncertain", message, page.number)


def _has_only_hidden_text(page: Page) -> bool:
    if not page.mostly_images or not any(run.hidden for run in page.runs):
        return False
    return sum(not run.hidden for run in page.runs) == len(page.stamps)


def runs_without_stamps(page: Page) -> list[Run]:
    """Return the runs of a page without its stamps, which are added to scans too."""
    stamped = bool(page.stamps)
    return [run for run in page.runs if not run.in_xobject and (run.hidden or not stamped)]


def reads_better(picture: Sequence[Run], layer: Sequence[Run]) -> bool:
    """Whether the OCR result for a page is clearly better than the text layer it came with."""
    return plausible_share(_text(picture).split()) > plausible_share(_text(layer).split()) + MIN_IMPROVEMENT


def plausible_share(tokens: Sequence[str]) -> float:
    """Return the share of tokens that look like words or numbers, from 0 to 1."""
    good = sum(
        bool(_TOKEN.fullmatch(token)) and (len(token) < 5 or not token.isalpha() or bool(_VOWEL.search(token)))
        for token in tokens
    )
    return good / max(len(tokens), 1)


def _text(runs: Sequence[Run]) -> str:
    return " ".join([run.text for run in runs])


def _is_poor(text: str) -> bool:
    """Whether a text layer is not worth keeping."""
    tokens = text.split()
    share = plausible_share(tokens)
    # Tables have few common words, but their names and numbers are still plausible tokens.
    return share < MIN_PROSE_SHARE or (
        len(tokens) >= MIN_LAYER_TOKENS and _common(text) < MIN_COMMON_SHARE and share < MIN_TABLE_SHARE
    )


def _is_gibberish(runs: Sequence[Run]) -> bool:
    """Whether visible text is meaningless, as from a font with a wrong Unicode map.

    This runs on every page, so it first looks for common words in the opening runs.
    """
    for count in SAMPLE_RUNS:
        if len(_COMMONEST.intersection(_text(runs[:count]).lower().split())) >= MIN_COMMON_WORDS:
            return False
    text = _text(runs)
    tokens = text[:SAMPLE].split()
    return len(tokens) >= MIN_TOKENS and plausible_share(tokens) < GIBBERISH and _common(text) < MIN_COMMON_SHARE


def _common(text: str) -> float:
    tokens = text.lower().split()
    return sum(map(_COMMONEST.__contains__, tokens)) / max(len(tokens), 1)
