"""Checks of each minute's motions and votes against its wording."""

from collections.abc import Iterator, Sequence
from collections.abc import Set as AbstractSet
from itertools import pairwise

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motion_lines import is_outcome_line
from agendaparse.grammar.debates.move_cues import MoveCue, find_seconder_cues
from agendaparse.grammar.debates.other_votes import is_vote_of_others
from agendaparse.grammar.debates.outcome_words import CARRIED, PLAIN_OUTCOME, PLAIN_OUTCOME_WORDS
from agendaparse.grammar.debates.roll_calls import parse_side
from agendaparse.grammar.debates.voters import casts_no_vote
from agendaparse.grammar.debates.votes import parse_number
from agendaparse.grammar.decisions.sentences import ItemContext
from agendaparse.grammar.names.attendees import is_formal, people_listed, surname
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.titles import ANY_CLLR, CLLR, CLLRS
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any, words_in
from agendaparse.grammar.values import ONES
from agendaparse.models import Diagnostic, MinuteItem, Minutes, Motion, VoteSide
from agendaparse.models.minute_links import in_item
from agendaparse.pipeline.checks.completeness.findings import implausible, quoted, unclaimed
from agendaparse.pipeline.checks.completeness.printed import Blocks, count_cues, lines_of

MIN_LISTED_VOTERS = 3
MIN_SURNAME_SHARE = 0.2  # of the words in a list of voters
MAX_SIDE_LABEL_CHARS = 45  # of a line that only names a side, with the voters on the next
VOTING_VERB_CHARS = 120  # searched at the start of a list of voters
ABSTENTION_PARAGRAPHS = 3  # a label, the names and their count
MIN_UNREAD = 3  # cues in a set of minutes
MIN_READ_SHARE = 0.75  # of the cues

_TICKS = frozenset("✓✔√")
_VOTE_WORDS = ("vot", "against", "abst", "noes", "in favo", "for the motion", "for the amendment")
_OTHER_PAPERS = ("appendi", "annex", "attached")
_COUNT_WORDS = (*_VOTE_WORDS, *PLAIN_OUTCOME_WORDS)
_NAME_AFTER = regex.compile(
    rf"""
    (?:\ by)? [\s:.–(-]{{1,4}} (?<![.]\s)
    (?:{CLLR}\b\W{{0,4}})?+ \p{{Lu}}  # seconded by Councillor Brook, but not a blank after "Councillor"
    """,
    regex.VERBOSE,
)
_NAME_BEFORE = regex.compile(r"(?r)(?!It|This|The)\b\p{Lu}[\w’'-]{1,30}\ (?:\w{2,20}ly\ )?")  # Brook formally seconded
_REFERENCE_BEFORE = regex.compile(  # "On a motion from Cllr Ash, |seconded"
    r"(?r)\b[Oo]n (?:a|the) (?:motion|amendment) (?:from|of|(?:moved|proposed) by) [^;]{3,50}"
)
_IMPERSONAL = regex.compile(
    r"""(?rix)
    \b (?: was | were | been | being | duly       # "It was |seconded"
         | another | member                       # "A member |seconded"
         | (?:moved|proposed) ,? (?:\ and|\ &)?   # "Moved and |seconded"
    ) \  (?:\w{2,20}ly\ )?                        # "It was formally |seconded"
    """
)
_SECONDER_IN_BRACKETS = regex.compile(r"(?<=\p{L}\ )\(second(?:er|ed)?\)", regex.IGNORECASE)  # A. Brook (second)
_NAMED_MOVER = regex.compile(r"\b(?i:proposed|moved):?\ (?:\p{Ll}{2}\ )?\p{Lu}")  # proposed by Brook
_CHAIR_LABEL = regex.compile(r"\bin\ the\ chair\b", regex.IGNORECASE)
# "CARRIED" in capitals, or "the motion was carried"; not "the proposal was carried out".
_OUTCOME = regex.compile(
    rf"""
      \b(?=\p{{Lu}}{{2}}){PLAIN_OUTCOME}\b
    | \b(?:motion|amendment|proposal|proposition)\ (?:was\ )?(?:\w+\ ){{0,2}}(?:{PLAIN_OUTCOME}|fell)\b(?!\ out)
    """,
    regex.VERBOSE,
)
_COUNTED_VOTE = regex.compile(
    rf"""
      (?<![£\d][.,]|£)\b\d{{1,3}}\ (?:votes?\ (?:for|to|in\ favour|against)|against|abstentions?)\b  # by 9 votes to 1
    | \b(?:against|abstain(?:ed|ing)?|abstentions?|noes)[ :(–-]{{1,4}}\d{{1,3}}\b(?![.,/]\d)  # Against: 4
    | \b(?:recorded|named|roll[ -]call)\ vote\ (?:was|being|having\ been)\ taken             # A recorded vote was taken
    | \breceived\ \d\d?\ votes\b                                                             # each received 4 votes
    | \b\d{{1,3}}\ (?:members|{CLLRS})\ (?:voted|voting)\b                                   # 12 members voted for
    | \b(?:three|four|five|six|seven|eight|nine|ten)\ (?:were\ |voted\ )?in\ favou?r\b(?!\ of)  # six were in favour
    | \bfor\ the\ (?:motion|amendment)[ :(–-]{{1,4}}\d{{1,3}}\b                              # For the motion (12)
    | \bagainst\ (?:\w+\ ){{1,3}}the\ (?:motion|amendment)[ :(–-]{{1,4}}\d  # Against rejecting the motion (2)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_BARE_COUNTS = regex.compile(  # which do not say whose each one is
    rf"""
      \b(?:vot(?:e|es|ed|ing)|{PLAIN_OUTCOME})(?:\ was|\ by)?[ :(–-]{{1,4}}
      (\d\d?)/(\d\d?)/(\d)(?![/\d])                                              # carried 8/3/1, but not a date
    | \b(\d{{1,3}})(?:\ votes)?\ and\ (\d{{1,3}})\ votes?,?\ respectively\b         # 4 and 3 votes respectively
    | \bvotes\ [^.\d]{{0,60}}\bwere\ (\d{{1,3}})\ and\ (\d{{1,3}}),?\ respectively\b  # the votes were 8 and 3 ...
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_VOTES_AGAINST = regex.compile(  # printed once for each vote
    r"""
      \b\d{1,3}\ (?:votes?\ to|(?:votes?\ |members?\ )?(?:voted\ |voting\ )?against)\b   # 4 against
    | \b(?:against|for\ the\ amendment)[ :(–-]{1,4}\d                                    # Against: 4
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NAMED_VOTE = regex.compile(
    rf"""
      \b(?:recorded|named|roll[ -]call)\ vote\ (?:was|being|having\ been)\ (?:taken|held|called|requested)
    | ^(?:those\ )?(?:voting\ )?against(?:\ the\ \w+)?[ :(–\d)-]{{1,10}}(?:{ANY_CLLR}|mr)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_TALLY = regex.compile(
    rf"""
      \b(\d{{1,3}})\ (?:(?:votes?|members?|{ANY_CLLR})\ )?(?:having\ |who\ )?       # 8 members having voted for
        (?:voted\ |voting\ |cast\ )?(?:for|against|in\ favour|abst\w+)\b
    | \b(\d{{1,3}})\ to\ (?:approve|grant|refuse)(?=,|\ and\ \d)                    # 5 to approve and 3 against
    | \b({regex.any_of(ONES)})\ voted\ against\b                                    # Three voted against it
    | \bby\ (\d{{1,3}})\ votes\ (?:to\ )?(\d{{1,3}})\b                              # by 9 votes to 1
    | \b(?:for|against|abst\w+|in\ favour)(?:\ the\ \w+)?\ ?[:(–-]\ ?(\d{{1,3}})\b  # For the motion (12)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_FIGURE_AFTER_ABSTAINERS = regex.compile(  # "Abstained: Cllrs Ash and Elm (2)", but not in the next sentence
    r"(?i)\babst(?:[^.\d]|\.(?!\ \p{L})){0,300}+\d"
)
_SIDE_LABEL = regex.compile(
    r"\W{0,3}(?:those )?(?:voting )?(?:for|against|abst\w+|ayes|noes|in favour)\b", regex.IGNORECASE
)
_STATEMENT = regex.compile(r"\s(?:\p{Ll}+ed|the|was|were|did|left|said|spoke|took)\b(?![^()]{0,80}\))")
# These assume no sentence around them, so they are only compared with the totals of a set of minutes.
_ANY_CARRIED = regex.compile(rf"\bCARRIED\b|\bCarried\b(?!\ (?i:forward|out|over))|(?i:\bmotion\ (?:was\ )?{CARRIED})")
_ANY_AYES = regex.compile(r"^(?:yeas?|ayes?|(?:voting\ )?in\ favou?r)\ ?[:(–\t-]", regex.IGNORECASE)


def check_motions(minutes: Minutes, blocks: Blocks, *, is_read_twice: bool = False) -> Iterator[Diagnostic]:
    """Report wording of a motion, an outcome, a count or a list of voters that no record accounts for.

    `is_read_twice` means that a language model has read the items too.
    """
    yield from _check_totals(minutes, list(lines_of(blocks)))
    yield from _check_separated_votes(minutes)
    surnames = {
        word
        for attendee in minutes.attendance
        for word in words_in(attendee.person.name.partition(",")[0].lower())[-1:]
    }
    for index, item in enumerate(minutes.items):
        texts = [paragraph.text for paragraph in item.paragraphs]
        yield from in_item(
            index,
            _check_unread_motions(item, texts),
            _check_missing_movers(item, texts),
            _check_missing_outcomes(item, texts),
            _check_self_seconded(item),
        )
        voting = [text for text in texts if contains_any(text.lower(), _VOTE_WORDS)]
        finding = _check_counts(item, voting)
        if finding is not None:  # rare, so the slower test of each sentence is made only now
            context = ItemContext(minutes.council, minutes.committee)
            above = {text: previous for previous, text in pairwise(["", *texts])}
            finding = _check_counts(item, [_without_votes_of_others(text, above[text], context) for text in voting])
        # If neither reader finds the names of a recorded vote, they are not printed, unless in another paper.
        announcing = [text for text in voting if not is_read_twice or contains_any(text.lower(), _OTHER_PAPERS)]
        finding = finding or _check_unassigned_counts(item, texts) or _check_voters(item, texts, announcing, surnames)
        if finding:
            yield from in_item(index, [finding])


def _without_votes_of_others(text: str, above: str, context: ItemContext) -> str:
    pairs = pairwise([above, *(sentence for _, sentence in sentences(text))])
    return " ".join(sentence for before, sentence in pairs if not is_vote_of_others(sentence, before, context))


def _check_totals(minutes: Minutes, lines: Sequence[str]) -> Iterator[Diagnostic]:
    """Report minutes whose motions or votes are printed in a style that is mostly not understood."""
    motions = [motion for item in minutes.items for motion in item.motions]
    without_motion = sum(len(item.resolutions) for item in minutes.items if not item.motions)
    for code, what, cues, records in (
        ("motion-unclaimed", "a seconder", sum(map(_count_seconders, lines)), "seconder"),
        ("motion-unclaimed", "an outcome", count_cues(_ANY_CARRIED, lines, ("carried", "motion")), "outcome"),
        ("vote-unclaimed", "a vote", sum(1 for line in lines if _ANY_AYES.match(line)), "vote"),
    ):
        found = sum(getattr(motion, records) is not None for motion in motions)
        explained = found + (without_motion if records == "outcome" else 0)  # "Carried" after a resolution
        if cues - explained >= MIN_UNREAD and explained < MIN_READ_SHARE * cues:
            message = f"The minutes mention {what} {cues} times, but only {found} of their motions have one."
            yield Diagnostic(code=code, message=message, where=minutes.where[:1], counts={"cues": cues, "found": found})


def _count_seconders(line: str) -> int:
    """Count the mentions of a seconder, except in a sentence that names nobody: "It was moved and seconded"."""
    cues = find_seconder_cues(line)
    return sum(_is_named(cue, line) or not _IMPERSONAL.match(line, 0, cue.start) for cue in cues)


def _check_separated_votes(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report a seconded motion without an outcome, if the next debate starts with a vote on nothing that was moved."""
    debates = ((index, item) for index, item in enumerate(minutes.items) if item.motions)
    for (_, item), (index, following) in pairwise(debates):
        last, first = item.motions[-1], following.motions[0]
        if last.seconder and not (last.outcome or last.vote) and first.vote and not first.proposer:
            name = quoted(following.title) if following.title else "a minute without a title"
            message = f"The vote under {name} may be on a motion of an earlier minute."
            yield Diagnostic(
                code="vote-unclaimed", message=message, item_index=index, where=(*last.where, *first.where)
            )


def _check_unread_motions(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    """Report more named seconders than seconded motions, or "Carried" in a minute that has no motion or decision."""
    seconded = sum(motion.seconder is not None for motion in item.motions)
    if (cues := _count_secondings(texts)) > seconded:
        yield unclaimed("motion-unclaimed", item, "a seconded motion", cues, seconded)
    elif not (item.motions or item.resolutions) and (cues := sum(map(_is_declared, texts))):
        yield unclaimed("motion-unclaimed", item, "the outcome of a motion", cues, 0)


def _check_missing_movers(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    """Report a motion that has only a seconder, although "proposed by Brook" is printed."""
    if not any(motion.seconder and not motion.proposer for motion in item.motions):
        return
    moved = sum(motion.proposer is not None for motion in item.motions)
    if (cues := count_cues(_NAMED_MOVER, texts, ("proposed", "moved"))) > moved:
        yield unclaimed("motion-unclaimed", item, "the mover of a motion", cues, moved)


def _check_missing_outcomes(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    """Report a motion without an outcome, although "the motion was lost" is printed."""
    undecided = [motion for motion in item.motions if motion.outcome is None]
    if not undecided:
        return
    decided = len(item.motions) - len(undecided)
    cues = count_cues(_OUTCOME, texts, (*PLAIN_OUTCOME_WORDS, "fell"))
    # A motion can be overtaken by an amendment, but a seconded amendment is put to the vote first.
    open_amendment = any(motion.kind == "amendment" and motion.seconder for motion in undecided)
    if cues > decided or (open_amendment and _sides(item)):
        yield unclaimed("motion-unclaimed", item, "the outcome of a motion", cues, decided)


def _check_self_seconded(item: MinuteItem) -> Iterator[Diagnostic]:
    for motion in item.motions:
        if motion.proposer and motion.seconder and motion.proposer.name == motion.seconder.name:
            yield implausible("seconder", motion.seconder.name, "is also the proposer", motion.where)


def _count_secondings(texts: Sequence[str]) -> int:
    """Count the named seconders. Those in a reference to a motion may be the same as the others."""
    named = [(text, cue.start) for text in texts for cue in find_seconder_cues(text) if _is_named(cue, text)]
    recalled = sum(_REFERENCE_BEFORE.match(text, 0, start) is not None for text, start in named)
    in_brackets = count_cues(_SECONDER_IN_BRACKETS, texts, ("(second",))
    return max(recalled, len(named) - recalled, in_brackets)


def _is_named(cue: MoveCue, text: str) -> bool:
    return bool(_NAME_AFTER.match(text, cue.end) or (cue.form == "verb" and _NAME_BEFORE.match(text, 0, cue.start)))


def _sides(item: MinuteItem) -> list[VoteSide]:
    return [side for motion in item.motions for side in _sides_of(motion)]


def _sides_of(motion: Motion) -> tuple[VoteSide, ...]:
    vote = motion.vote
    return () if vote is None else (vote.ayes, vote.noes, vote.abstentions)


def _is_declared(text: str) -> bool:
    """Whether a paragraph is only "Carried" or "Lost". A plain "Agreed" needs no motion."""
    return contains_any(text.lower(), PLAIN_OUTCOME_WORDS) and is_outcome_line(text)


def _check_counts(item: MinuteItem, voting: Sequence[str]) -> Diagnostic | None:
    """Compare the counts in the paragraphs about voting with the votes: their number, and then their values."""
    if not voting:
        return None
    counts = {side.count or len(side.people) for side in _sides(item) if side.count is not None or side.people}
    votes = sum(motion.vote is not None for motion in item.motions) if counts else 0
    cues = sum(map(bool, map((_VOTES_AGAINST if counts else _COUNTED_VOTE).search, voting)))
    if cues > votes or (counts and _printed_counts(voting) - counts - {0}):
        return unclaimed("vote-unclaimed", item, "a count of votes", cues, votes)
    return None


def _check_unassigned_counts(item: MinuteItem, texts: Sequence[str]) -> Diagnostic | None:
    """Report counts in a form that is not read, if a motion lacks its vote: "8/3/1", or a table of several votes."""
    if all(motion.vote for motion in item.motions):
        return None
    voting = (text for text in texts if contains_any(text.lower(), _COUNT_WORDS))
    printed = [match.groups("") for text in voting for match in _BARE_COUNTS.finditer(text)]
    for table in item.tables:
        sides = {side.side: at for at, name in enumerate(table.columns) if (side := parse_side(name)) is not None}
        if {"ayes", "noes"} <= sides.keys():
            printed += [tuple(cell for at, cell in enumerate(row) if at in sides.values()) for row in table.rows]
    counts = {None, 0, *(side.count for side in _sides(item))}
    cues = sum(not counts.issuperset(map(parse_number, numbers)) for numbers in printed)
    return unclaimed("vote-unclaimed", item, "a count of votes", cues, 0) if cues else None


def _printed_counts(texts: Sequence[str]) -> set[int | None]:
    tallies = (match.groups() for text in texts for match in _TALLY.finditer(text))
    return {parse_number(number) for numbers in tallies for number in numbers if number}


def _check_voters(
    item: MinuteItem, texts: Sequence[str], voting: Sequence[str], surnames: AbstractSet[str]
) -> Diagnostic | None:
    """Report a named vote without names, names without the printed count, and listed members who are on no side."""
    voters = {word for side in _sides(item) for person in side.people for word in words_in(person.name.lower())}
    announced = 0 if voters else sum(1 for text in voting if _NAMED_VOTE.search(text))
    cues = announced or _count_missed_voters(item, texts, surnames, voters)
    if cues or any(_is_partly_counted(motion, texts) for motion in item.motions):
        return unclaimed("vote-unclaimed", item, "a named vote", cues, 0)
    return None


def _is_partly_counted(motion: Motion, texts: Sequence[str]) -> bool:
    """Whether one side of a motion's vote has a count, and another has only names.

    Those who abstain are often named without a count, so theirs is missed only if a figure is printed beside them.
    """
    if motion.vote is None or not any(side.count for side in _sides_of(motion)):
        return False
    if any(side.people and side.count is None for side in (motion.vote.ayes, motion.vote.noes)):
        return True
    abstentions = motion.vote.abstentions
    if not abstentions.people or abstentions.count is not None:
        return False
    start = next((index for index, text in enumerate(texts) if "abst" in text.lower()), len(texts))
    lines = " ".join(texts[start : start + ABSTENTION_PARAGRAPHS])
    return _FIGURE_AFTER_ABSTAINERS.search(lines) is not None


def _count_missed_voters(
    item: MinuteItem, texts: Sequence[str], surnames: AbstractSet[str], voters: AbstractSet[str]
) -> int:
    """Count the printed lists, or else the names, or else the ticks, that the words in `voters` do not account for."""
    rows = ["\t".join(row) for table in item.tables for row in (table.columns, *table.rows)]
    missed_lists = sum(not listed <= voters for listed in _voter_lists([*texts, *rows], surnames))
    if missed_lists or not voters:
        return missed_lists
    sides = _sides(item)
    if not any(side.count for side in sides):
        printed = set(_surnames_under_sides(texts, has_table=bool(rows)))
        if missed_names := printed - {surname(person.name) for side in sides for person in side.people}:
            return len(missed_names)
    return sum(text in _TICKS for text in texts)  # a last row that a page break cut off from its table


def _surnames_under_sides(texts: Sequence[str], *, has_table: bool) -> Iterator[str]:
    """Yield the surname of each titled or initialled name in the entries from the heading of a side onwards."""
    in_side = False
    for text in texts:
        side = parse_side(text) if _SIDE_LABEL.match(text) else None
        in_side = in_side or (has_table and is_person_name(text))  # a short last row may fall outside its table
        people = people_listed(side.names if side else text) if side or in_side else []
        in_side = bool(side or (people and people[0].start == 0 and not _STATEMENT.search(text)))
        named = (person for person in people if in_side and (person.office or is_formal(person)))
        yield from (surname(person.name) for person in named if not casts_no_vote(person.raw))


def _voter_lists(texts: Sequence[str], surnames: AbstractSet[str]) -> Iterator[set[str]]:
    """Yield the surnames in each text that lists members on one side of a vote."""
    for before, text in pairwise(["", *texts]):
        labelled = _SIDE_LABEL.match(text) or (len(before) <= MAX_SIDE_LABEL_CHARS and _SIDE_LABEL.match(before))
        if labelled or contains_any(text[:VOTING_VERB_CHARS].lower(), ("voted", "voting")):
            words = words_in(_CHAIR_LABEL.split(text, 1)[0])  # who presides need not vote
            listed = {word.lower() for word in words if word[0].isupper()} & surnames
            if len(listed) >= max(MIN_LISTED_VOTERS, MIN_SURNAME_SHARE * len(text.split())):
                yield listed
