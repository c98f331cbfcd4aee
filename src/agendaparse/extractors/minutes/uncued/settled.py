"""The parts of a minute that belong to a formal resolution, and so hold no decision of their own."""

from agendaparse.document import Block
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.extractors.minutes.body.false_cues import is_prominent
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.extractors.minutes.uncued.extent import near
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.pairing import is_related
from agendaparse.grammar.decisions.paragraph_kinds import is_action, is_afterword, is_only_verb
from agendaparse.grammar.decisions.predicates import find_predicates
from agendaparse.grammar.decisions.sentences import approves_minutes, names_business, without_procedure
from agendaparse.grammar.sentences import has_subject_heading, sentences
from agendaparse.grammar.tables.payments import money_in
from agendaparse.grammar.text import contains_any, initials_of

MAX_HISTORY_CHARS = 400  # that are read after a sentence, so that a long paragraph takes linear time

_REFERS_BACK = regex.compile(
    r"""\b(?: above | accordingly | (?<!audit\S*\ )recommendations? | proposals?(?!\ for\b)
            | as\ (?:discussed|agreed|proposed)
            | go\ ahead | (?:this|these|it|them|so)(?=\W*$|\ be\b) )\b  # "to do so", "that this be done"
    """,
    regex.IX,
)
_THE_JOB = regex.compile(
    r"""\b the\ (?:quote|quotation|works?)
        (?= \W*$ | \ ?[,(] | \ (?:and|as|be|by|done|from|is|of|should|\w+ed|\w+ly)\b )  # not "the work programme"
        (?! .*\b(?:for|to|on|at)\b )  # nor "the quote from Orle Ltd for the roof"
    """,
    regex.IX,
)
MIN_SUBJECT_LETTERS = 3  # a shorter word, such as "to", names no subject
_GENERAL_WORDS = frozenset(  # these say what is done about a matter, and not which matter it is
    """amended and application buy cheque cost donate donation expenditure for give grant made make object objection
    order paid pay payment purchase quotation quote raise raised request spend sum support the was""".split()
)
_PROPER_NAME = regex.compile(r"(?<= )\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)+")
_RECIPIENT = regex.compile(r"£[\d,.]+ to (?:the |(?=\p{Lu}))(?P<name>[^.,;]+)")
_AFTER_NAME = regex.compile(r" (?:as|be|for|from|in|to|towards|under|was)\b.*")
_GIFT = regex.compile(r"(?i)\b(?:give|grant|donat|award|contribut)\w*(?: the sum)?(?: of)? £")
_REPORT_WORDS = ("report", "update", "presentation")


def discussion_blocks(item: OutlineItem) -> set[int]:
    """Return the indexes of the blocks that lead up to a formal resolution."""
    body = item.body
    found = set[int]()
    for decision in item.decisions:
        if is_prominent(decision):
            for index in range(decision.start, -1, -1):
                is_known = index in found
                found.add(index)
                if is_known or _starts_business(body[index]):
                    break
    if 0 in found and not any(map(is_on_minutes, item.decisions)) and approves_minutes(body[0].text):
        found.discard(0)  # the resolutions are on matters arising
    return found


def reason_blocks(item: OutlineItem) -> set[int]:
    """Return the indexes of the blocks that give the reasons for a resolution."""
    body = item.body
    found = set[int]()
    in_reasons = False
    for index in range(item.decisions[0].end if item.decisions else len(body), len(body)):
        text = body[index].text
        in_reasons = (is_afterword(text) and not is_action(text)) or (in_reasons and not _starts_business(body[index]))
        if in_reasons:
            found.add(index)
    return found


def may_have_other_matter(block: Block, item: OutlineItem) -> bool:
    """Return whether a block of the discussion may decide something that the resolution does not.

    A small council takes several matters under one title, and sets only some decisions apart. A principal council's
    resolution sums up its whole item, so there only a decision on a sum of money can stand beside it. In the account
    of a report, even that is background: "Funding of £50,000 was approved for the pier".
    """
    if item.context.is_consultee:
        return True
    if "£" not in block.text:
        return False
    return not contains_any(f"{item.context.title} {item.body[0].text} {item.decisions[0].text}".lower(), _REPORT_WORDS)


def is_other_matter(sentence: str, index: int, item: OutlineItem) -> bool:
    """Return whether the deciding sentence in the block at `index` is settled by none of the later resolutions."""
    if not names_business(sentence) or not (item.context.is_consultee or "£" in sentence):
        return False
    if "£" in sentence and _recalls_decision(sentence, item.body[index]):
        return False
    later = [cued.text for cued in near(item.decisions, index) if cued.start >= index]
    if later and (_lacks_subject(later[0]) or _orders_job(sentence, later[0])):
        return False
    return not any(_is_same_matter(sentence, text) for text in later)


def is_on_minutes(decision: Decision) -> bool:
    """Return whether a decision may be the approval of the minutes."""
    return contains_any(decision.text.lower(), ("minute", "record")) or not names_business(decision.text)


def _recalls_decision(sentence: str, block: Block) -> bool:
    """Whether "£600 was approved" is history, because its paragraph goes on to a sum that was decided earlier."""
    if contains_any(sentence.lower(), ("agreed to", "resolved to")):
        return False
    sequel = block.text.partition(sentence)[2][:MAX_HISTORY_CHARS]
    later = (text for _, text in sentences(sequel) if "£" in text)
    return any(verb.status == "earlier" for text in later for verb in find_predicates(text, past_only=True))


def _orders_job(sentence: str, resolution: str) -> bool:
    """Whether "the quote" or "the work" is for what a sentence decides. It is not for a gift or another price."""
    if _GIFT.search(sentence) or ("£" in sentence and "£" in resolution and "VAT" not in resolution):
        return False
    return _THE_JOB.search(resolution) is not None


def _lacks_subject(resolution: str) -> bool:
    """Whether a resolution takes its subject from the discussion: "to proceed", "to approve the purchase"."""
    return is_only_verb(resolution) or _REFERS_BACK.search(resolution) is not None or not _subject_words(resolution)


def _is_same_matter(sentence: str, resolution: str) -> bool:
    """Compare the amounts, or else the words.

    Grants to two clubs share some words. So different amounts, such as a price with and without VAT, are one matter
    only if they have the same payee, or if one text has all the words of the other.
    """
    amounts, resolved_amounts = set(money_in(sentence)), set(money_in(resolution))
    if amounts & resolved_amounts:
        return not _have_other_recipients(sentence, resolution)
    if not (amounts and resolved_amounts):
        return is_related(without_procedure(sentence), without_procedure(resolution))
    words, resolved_words = _subject_words(sentence), _subject_words(resolution)
    payees = set(_PROPER_NAME.findall(sentence)) & set(_PROPER_NAME.findall(resolution))
    return bool(payees) or words <= resolved_words or resolved_words <= words


def _have_other_recipients(sentence: str, resolution: str) -> bool:
    """Whether each text gives its amount to somebody else, as with equal grants to several clubs.

    An order to pay or charge the same amount only carries out the decision, and may use another name.
    """
    first = _RECIPIENT.search(sentence)
    second = _RECIPIENT.search(resolution)
    if first is None or second is None:
        return False
    name, other = first["name"], second["name"]
    if not _GIFT.search(resolution) or _abbreviates(other, name) or _abbreviates(name, other):
        return False
    return not is_related(without_procedure(name), without_procedure(other))


def _abbreviates(short: str, name: str) -> bool:
    """Whether a recipient starts with the initials of a name, perhaps among others: "ARC" for "rowing club"."""
    letters = short.partition(" ")[0]
    initials = initials_of(_AFTER_NAME.sub("", name).split())
    return letters.isupper() and len(initials) > 1 and initials.upper() in letters


def _subject_words(text: str) -> set[str]:
    words = filter(str.isalpha, without_procedure(text).split())
    return {word for word in words if len(word) >= MIN_SUBJECT_LETTERS} - _GENERAL_WORDS


def _starts_business(block: Block) -> bool:
    """Whether a block starts a lettered or numbered part of the minute that has a subject of its own."""
    return block.number is not None and bool(block.emphasised or block.lead or has_subject_heading(block.text))
