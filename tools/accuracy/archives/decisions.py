"""Resolutions and movers, against the printed cues."""

import re
from collections import Counter
from typing import NamedTuple

from tools.accuracy.archives.people import CHAIR, is_name, is_printed, known_surnames, surname
from tools.accuracy.archives.text import letters, text_near, window, words

CUE = re.compile(
    r"\bRESOLVED\b|\bResolved\b(?= ?[:–-]| that| to)|\b[Ii]t was (?:\w+ly |therefore |further |also )?[Rr]esolved\b"
)
DECIDING = re.compile(r"(?i)resol|agree|approv|decid|decision|recommend|noted|accept|carried|adopt")
SECONDED = re.compile(r"(?i)\bsecond(?:ed|er)\b")
MOVING = re.compile(r"(?i)\b(?:propos|prop\b|mov|nominat|second)")
SECONDING = re.compile(r"(?i)\b(?:second|sec\b|2nd)")
STARTS_WITH_NAME = re.compile(r"[\s:–-]*(?:by\W+)?(?:Cllr\W+)?(?!Cllr)[A-Z]")
ENDS_WITH_NAME = re.compile(r"\b[A-Z][A-Za-z]+\)? $")


class Seconding(NamedTuple):
    """A printed "seconded", with the texts in which the two names are expected."""

    proposer: str
    seconder: str
    text: str


def sides_of(match, before, after):
    """So many characters before and after a match."""
    return window(match.string, match.start() - before, match.start()), match.string[match.end() : match.end() + after]


def starts_in(resolution_words, text):
    """Whether a text has a resolution's first six words in order. Words from the margin may come between them."""
    remaining = iter(words(text))
    return bool(resolution_words) and all(word in remaining for word in resolution_words[:6])


def decisions(paper):
    """The words after each printed cue, or its whole sentence, start a resolution or are a clause of one."""
    unused = [words(resolution.text) for resolution in paper.resolutions]
    for cue in CUE.finditer(paper.flat):
        before, after = sides_of(cue, before=150, after=150)
        if re.match(r"\s*\.", after) or re.search(r"\b(?:been|be|not|is|now) $", before):  # a problem was resolved
            continue
        sentence = before + cue[0] + after
        match = next((found for text in (after, sentence) for found in unused if starts_in(found, text)), None)
        if match:
            unused.remove(match)
        is_clause = any(letters(after)[:25] in letters(resolution.text) for resolution in paper.resolutions)
        yield "decisions", bool(match) or is_clause, before[-40:] + cue[0] + after[:80]


def positions_of(text, printed):
    """Where a text starts, judged by the first of three short pieces of it that is printed."""
    for offset in (0, 10, 20):
        piece = text[offset : offset + 12]
        if piece and piece in printed:
            return [match.start() - offset for match in re.finditer(piece, printed)]
    return []


def resolutions(paper):
    """Each resolution is printed at a word of decision, as often as it is returned, and stops before the next item."""
    printed = letters(paper.flat)
    headings = [text for line in paper.series if len(text := letters(paper.lines[line.position])[:40]) > 12]
    seen = Counter()
    for resolution in paper.resolutions:
        text = letters(resolution.text)
        seen[text] += 1
        contexts = [window(printed, start - 120, start + len(text) + 60) for start in positions_of(text, printed)]
        fault = None
        if len(contexts) < seen[text]:
            fault = "not printed so often"
        elif resolution.basis == "cue" and not any(map(DECIDING.search, contexts)):
            fault = "no word of decision"
        elif any(heading in text[1:] for heading in headings):
            fault = "runs into the next item"
        yield "resolutions", not fault, f"{fault}: {resolution.text[:150]}"


def secondings(text):
    for match in SECONDED.finditer(text):
        before, after = sides_of(match, before=80, after=50)
        seconder = after[:35] if STARTS_WITH_NAME.match(after) else ""
        if ENDS_WITH_NAME.search(before):
            seconder += " " + before[-25:]
        if seconder:
            yield Seconding(before, seconder, before + match[0] + after)


def has_seconder(motion, seconding):
    return is_printed(motion.seconder, seconding.seconder)


def has_both_movers(motion, seconding):
    return has_seconder(motion, seconding) and motion.proposer and is_printed(motion.proposer, seconding.proposer)


def seconded(paper):
    """Each printed "seconded" with a name belongs to a motion with that seconder."""
    motions = [motion for motion in paper.motions if motion.seconder]
    unpaired = list(secondings(paper.flat))
    for fits in (has_both_movers, has_seconder):  # the surer pairs first, so that the right one is left over
        for seconding in list(unpaired):
            if fitting := [motion for motion in motions if fits(motion, seconding)]:
                motions.remove(fitting[0])
                unpaired.remove(seconding)
                yield "seconded", True, seconding.text
    for seconding in unpaired:
        yield "seconded", False, seconding.text


def mover_fault(person, cue, paper, others):
    if not is_name(person.name):
        return "stray words"
    last = surname(person.name)
    may_be_initials = len(last) <= 3
    if not (may_be_initials or others[last] or last in words(paper.flat[:3000]) or last in known_surnames(paper)):
        return "unknown"
    return None if is_printed(person, text_near(cue, paper.flat, width=160)) else "not at the word"


def movers(paper, others):
    """Each proposer and seconder is one name, of somebody at the meeting, printed beside "proposed" or "seconded"."""
    seconders = sum(motion.seconder is not None for motion in paper.motions)
    for _ in range(seconders - len(SECONDING.findall(paper.flat))):
        yield "movers", False, f"more seconders ({seconders}) than are printed"
    for motion in paper.motions:
        for person, cue in ((motion.proposer, MOVING), (motion.seconder, SECONDING)):
            if person and not CHAIR.search(person.name):  # "proposed by the Chair" names nobody
                fault = mover_fault(person, cue, paper, others)
                yield "movers", not fault, f"{fault}: {person.name!r}: {motion.text or ''}"[:170]
