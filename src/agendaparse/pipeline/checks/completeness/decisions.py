"""Checks of each minute's decisions, declarations and applications against its wording."""

from collections.abc import Iterator, Sequence, Set
from itertools import pairwise, zip_longest
from textwrap import shorten

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import ADVISORY
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.debates.motion_lines import tail_start
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.debates.pairing import is_conduct_of_debate
from agendaparse.grammar.debates.votes import parse_vote
from agendaparse.grammar.decisions.cues import verb_after_cue
from agendaparse.grammar.decisions.paragraph_kinds import (
    is_narrative,
    is_only_verb,
    is_operative,
    starts_with_deciding_verb,
)
from agendaparse.grammar.decisions.predicates import find_predicates, has_past_form
from agendaparse.grammar.decisions.sentences import (
    ItemContext,
    find_decision_sentences,
    judge_verbs,
    names_business,
    statements,
)
from agendaparse.grammar.decisions.verdicts import Evidence, Objection, Rule
from agendaparse.grammar.listed import IGNORED_DECISIONS
from agendaparse.grammar.meetings.minutes_words import DECLARATIONS_TITLE
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.titles import ANY_CLLR, CLLR
from agendaparse.grammar.sentences import has_finite_verb
from agendaparse.grammar.text import contains_any, folded_words
from agendaparse.grammar.values import has_digits
from agendaparse.models import Application, Diagnostic, MinuteItem, Minutes
from agendaparse.models.minute_links import in_item
from agendaparse.pipeline.checks.completeness.defeats import check_defeats, has_lost_a_clause
from agendaparse.pipeline.checks.completeness.findings import cut_short, implausible, quoted, unclaimed
from agendaparse.pipeline.checks.completeness.printed import Blocks, key_of
from agendaparse.pipeline.checks.completeness.series import check_series
from agendaparse.pipeline.checks.completeness.values import is_cut_short

QUOTED_SENTENCE_CHARS = 200
MIN_HEADING_CHARS = 8  # a shorter one may occur in a sentence by chance
REFERENCE_CHARS = 90  # searched for a planning reference at the start of a title
COMPARED_CHARS = 40  # at the start of a clause

_OPEN_ENDINGS = (" be", " a", " an", " subject to", " by", " from", " was", " were", " should", " shall", " its")
_ENDS_WITH_QUESTION = regex.compile(  # "to ask what the cost would be"
    r"(?r)\b(?:what|when|where|who|how)\b[^,.;]{1,80} (?:be|was|were|from)$"
)
_ANNOUNCES_LIST = regex.compile(
    r"""\b(?: (?:the\ following|as\ follows|below|these)\b [^:;]{0,120}  # to pay these bills in May;
            | namely | because | including | listed | reasons | grounds ) \ ?[,;]$""",
    regex.IX,
)
_CUE_WORDS = ("RESOLVED", "DECIDED", "ORDERED", "PENDERFYNWYD")  # the cues that need not start a text
_DECISION_CUE = regex.compile(
    r"""
      \b(?:RESOLVED|DECIDED|ORDERED|PENDERFYNWYD)\b
    | ^(?:It\ was\ (?:\w+\ )?)?(?:[Rr]esolved|AGREED|RECOMMENDED)\b       # It was unanimously resolved
    | ^(?:Decisions?|DECISIONS?|Resolution|RESOLUTION|Agreed|Decided)(?:\ ?[:–-]|$)
    | ^(?i:(?:council|committee)\ resolution)(?:\ \S*\d\S*)?$
    | ^(?:Noted|NOTED):$
    | ^The\ (?:\p{Lu}[\w-]+\ ){1,5}(?:resolved|decided|agreed)[\w ]{0,11}[:–]  # The Panel agreed to:
    """,
    regex.VERBOSE,
)
_AGREED = regex.compile(r"(?i)\b(?:was|were|all) (?:\w+ly )?(?:agreed|approved)\b|\bresolved (?:that|to)\b")
_NOT_DECIDED_HERE = set(Objection) - {Objection.NOT_A_STATEMENT, Objection.NO_OBJECT, Objection.NOT_BUSINESS}
_NEWS_TITLE = regex.compile(
    rf"""(?ix) correspondence | (?:items?\ )? (?:to\ note|for\ information) \W*$
    | {ANY_CLLR}\S{{0,2}}\ (?:updates?|reports?) | (?:updates?|reports?)\ from   # Councillors' updates
    """
)
_DECISIONS_HEADING = regex.compile(r"(?i)decisions\W{0,3}")
_THAT_CLAUSE = regex.compile(
    r"""
    (?:\(?\w{1,3}[.)]\ )? That[ ]
    (?! (?:was|is|said|being|conclude[ds])\b                                # That concluded the business
      | .{0,200} (?:exclu|Schedule\ 12A|disclosure\ of\ information)        # a notice that the public is excluded
      | .{0,40} \bno\ [\w -]{0,40} interests?\ w\w+\ (?:declared|disclosed) # That no interests were declared
    )""",
    regex.VERBOSE,
)
_DECLARATION = regex.compile(
    rf"""
    (?: {ANY_CLLR}\.?\ \p{{Lu}}[^.]{{0,120}}?                                 # Councillor Brook
      | (?<!\b[Nn]o\ (?:\w+\ )?) \b(?!Having|S?[Hh]e\b|No(?:ne|body)?\b)
        \p{{Lu}}\w{{1,30}}\ (?:also\ |again\ )? )                             # Ann; AB
    \b(?:declared|disclosed)\ (?:an?|his|her|their)\ [\w ,-]{{0,40}}interest  # declared a personal interest
    """,
    regex.VERBOSE,
)
_APPLICATION_OUTCOME = regex.compile(r"\b(?:grant|refus|approv|permit|permission (?:be|is)\b)", regex.IGNORECASE)
_SPLIT_DECISION = regex.compile(r"(?i)\b(?:part(?:ly)?[ -]refus|refused? in part|split decision)")  # has no one outcome
_NOT_IN_RESOLUTION = regex.compile(
    rf"""(?=[\d.MmR]|.\ R) (?:                                                   # a quick test of the first character
      (?<!^)\b\d{{1,3}}\.?\ (?:\p{{Lu}}{{2,}}\ ){{2}}\p{{Lu}}{{2}}              # 10. DISPOSAL OF LAND
    | .(?<!IT|IT\ BE|FURTHER)\ RESOLVED\b                                       # the next decision
    | \b[Mm]eeting\ (?:closed|ended|concluded|finished|terminated)\ at\b        # The meeting closed at
    | \bReasons?\ for\ (?:the\ )?[Dd]ecisions?\b
    | \.\ \(?(?:At\ this\ point|Voting|The\ Chair\w*\ (?:thanked|then))\b       # At this point Cllr Brook left
    | \.\ \(?{CLLR}\.?\ [^.]{{3,40}}\ (?:left|returned|requested|asked|abstained|voted)\b
    )""",
    regex.VERBOSE,
)
_FIRST_CLAUSE = regex.compile(r"(?r)(?<!\S)\(?[1ai][.)]\s")
_LATER_CLAUSE = regex.compile(r"\s\(?(?:[2-9]|[1-9]\d|[b-h])[.)]\s")
_LEADING_CUE = regex.compile(
    r"""
      (?i:to\ |and\ |it\ was\ )?(?:RECOMMEND|RESOLVE|AGREED|DECIDED|DECISION)(?!\ TO|\ under)  # TO RECOMMEND That
    | .{0,30}\b(?i:resolved|agreed|decided|recommend(?:ed)?)\ ?[:–]                   # and further resolved:
    """,
    regex.VERBOSE,
)


def check_decisions(minutes: Minutes, blocks: Blocks, reread: Set[int] = frozenset()) -> Iterator[Diagnostic]:
    """Report wording of a decision, declaration or application that gave no record, and implausible resolutions.

    `reread` has the indices of the items whose decisions without a cue a language model chose.
    """
    headings = {block.text for block in blocks if block.kind == "heading" and len(block.text) >= MIN_HEADING_CHARS}
    labels = sorted(text for text in headings if (text.isupper() and not has_digits(text)) or text.endswith(":"))
    declarers = {
        surname(declaration.person.name)
        for item in minutes.items
        for declaration in item.declarations
        if declaration.person
    }
    yield from _check_series(minutes, blocks)
    parent = None
    for index, (item, following) in enumerate(zip_longest(minutes.items, minutes.items[1:])):
        if item.level == 0:
            parent = item
        texts = [paragraph.text.replace("• ", "") for paragraph in item.paragraphs]
        title = item.title or ""
        context = ItemContext(minutes.council, minutes.committee, title, is_notified="planning" in title.lower())
        yield from in_item(
            index,
            _check_resolutions(item, texts, context, parent, is_reread=index in reread),
            _check_first_clause(item, texts),
            check_defeats(item, texts),
            _check_declarations(item, texts, declarers),
            _check_applications(item),
            _check_extents(item, texts, labels, following),
        )


def _check_extents(
    item: MinuteItem, texts: Sequence[str], headings: Sequence[str], following: MinuteItem | None
) -> Iterator[Diagnostic]:
    """Report a resolution that appears to start or end in the wrong place."""
    for resolution in item.resolutions:
        text = resolution.text
        ends_item = bool(texts) and texts[-1].endswith(text.replace("• ", "")[-COMPARED_CHARS:])
        if ends_item:
            text = text.removesuffix(",")  # with nothing after it, a mistyped full stop
        if text.endswith((",", ";")) and _is_whole(text, texts, following):
            text = text[:-1].rstrip()
        is_open = text.endswith(_OPEN_ENDINGS) and not (ends_item and _ENDS_WITH_QUESTION.search(text))
        if is_cut_short(text) or is_open:
            yield cut_short("resolution", resolution.text, resolution.where)
        elif resolution.basis == "cue":
            other_headings = [heading for heading in headings if heading != item.title]
            if not is_operative(text) or any(paragraph.startswith(text) for paragraph in texts):
                text = verb_after_cue(text) or text  # the cue in it is its own, and not that of the next decision
            if fault := _fault_in(text, other_headings):
                yield implausible("resolution", resolution.text, fault, resolution.where)


def _is_whole(resolution: str, texts: Sequence[str], following: MinuteItem | None) -> bool:
    """Whether a final comma or semicolon stands for a full stop, because nothing after it can be more of the decision.

    At the end of its minute, the next clause may have been taken for the title of the `following` one.
    """
    if _ANNOUNCES_LIST.search(resolution) or is_only_verb(resolution[:-1]) or not names_business(resolution):
        return False
    ending = resolution.replace("• ", "")[-COMPARED_CHARS:]
    for text, below in pairwise(texts):
        if text.endswith(ending):
            return (has_finite_verb(below) or is_narrative(below)) and not _may_be_clause(below)
    title = (following and following.title) or ""
    return bool(texts) and texts[-1].endswith(ending) and not (title[:1].islower() or title.startswith("That "))


def _may_be_clause(text: str) -> bool:
    return not text[:1].isupper() or is_operative(text) or starts_with_deciding_verb(text)


def _check_resolutions(
    item: MinuteItem, texts: Sequence[str], context: ItemContext, parent: MinuteItem | None, *, is_reread: bool
) -> Iterator[Diagnostic]:
    """Report a cue or a clause that is in no record, or a possible decision in an item that has none.

    A model may file a decision that is printed in a sub-item under its `parent`. A sentence that it read and set
    aside is only `info`.
    """
    cued = [text for text in _cued_paragraphs(texts) if not IGNORED_DECISIONS.find_added(text)]
    cues = len(cued) - _count_cues_of_motions(item, texts)
    found = len(item.resolutions)
    accounted_for = sum(resolution.basis != "narrative" for resolution in item.resolutions)
    lost = _not_held(item, cued) if cues > accounted_for else []
    if not lost:
        unworded = sum(motion.outcome == "carried" and motion.text is None for motion in item.motions)
        lost = _stray_clauses(item, texts)[unworded:]  # each such motion may account for one
    is_set_aside = is_reread and not lost
    if not lost and not item.applications:
        lost = _lost_sentences(item, texts, context)
    if parent is not None and parent is not item:
        lost = _not_held(parent, lost)
    if lost := [text for text in lost if not IGNORED_DECISIONS.find_added(text)]:
        what = f"a decision, “{shorten(lost[0], QUOTED_SENTENCE_CHARS, placeholder='…')}”"
        where = next(paragraph.where for text, paragraph in zip(texts, item.paragraphs, strict=True) if lost[0] in text)
        diagnostic = unclaimed("decision-unclaimed", item, what, max(cues, found + len(lost)), found, where)
        yield diagnostic.model_copy(update={"severity": "info"}) if is_set_aside else diagnostic


def _count_cues_of_motions(item: MinuteItem, texts: Sequence[str]) -> int:
    """Count the cues that need no resolution: in the wording of a lost motion, or "Resolved." as an outcome."""
    in_lost = sum(motion.outcome == "lost" and "resolved" in (motion.text or "").lower() for motion in item.motions)
    carried = sum(motion.outcome == "carried" for motion in item.motions)
    return in_lost + min(carried, sum(text.lower() == "resolved." for text in texts))


def _lost_sentences(item: MinuteItem, texts: Sequence[str], context: ItemContext) -> list[str]:
    """The sentences without a cue that may record a decision, and gave no record."""
    if not item.resolutions and not any(motion.outcome for motion in item.motions):
        sentences = (text[start:end] for text in texts for start, end, _ in find_decision_sentences(text, context))
        if lost := [text for text in sentences if not (is_conduct_of_debate(text) or _is_news(text, context))]:
            return lost
    if any(resolution.basis == "cue" for resolution in item.resolutions):
        return []
    return _not_held(item, [sentence for text in texts for sentence in _agreements(text, item, context)])


def _is_news(sentence: str, context: ItemContext) -> bool:
    """Whether a sentence is in an item of news, and does not say who decided: "New bypass now approved"."""
    if not _NEWS_TITLE.match(context.title):
        return False
    verbs = find_predicates(sentence, past_only=True)
    return not any(verb.agent or verb.is_impersonal or verb.form == "operative" for verb in verbs)


def _agreements(text: str, item: MinuteItem, context: ItemContext) -> Iterator[str]:
    """The sentences in which this meeting agreed some business, and which start no resolution and are no motion.

    A bare "it was agreed" is the outcome of a motion if every motion has one.
    """
    has_outcomes = all(motion.outcome for motion in item.motions)
    if not (has_past_form(text) and _AGREED.search(text)):
        return
    for _, sentence in statements(text):
        if not _AGREED.search(sentence) or not names_business(sentence) or is_conduct_of_debate(sentence):
            continue
        is_held = any(key_of(resolution.text)[:COMPARED_CHARS] in key_of(sentence) for resolution in item.resolutions)
        judged = (verdict for _, verdict in judge_verbs(sentence, context))
        verdicts = {verdict.evidence if isinstance(verdict, Rule) else verdict for verdict in judged}
        is_motion = bool(item.motions) and (has_move(sentence) or (has_outcomes and verdicts == {Evidence.ASSENT}))
        if not (is_held or is_motion or _is_news(sentence, context)) and verdicts.isdisjoint(_NOT_DECIDED_HERE):
            yield sentence


def _check_series(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report a next clause that is in no resolution, motion or title."""
    titles = [item.title or "" for item in minutes.items]
    motions = [motion.text or "" for item in minutes.items for motion in item.motions]
    resolutions = [resolution for item in minutes.items for resolution in item.resolutions]
    yield from check_series(resolutions, blocks, [*titles, *motions], minutes.items)


def _check_first_clause(item: MinuteItem, texts: Sequence[str]) -> Iterator[Diagnostic]:
    """Report a minute whose first resolution starts at "(b)"."""
    for resolution in item.resolutions[:1]:
        starts_late = bool(resolution.clauses) and resolution.clauses[0].label in ("b", "B", "ii", "2")
        if starts_late and not _FIRST_CLAUSE.search(resolution.text) and not has_lost_a_clause(resolution, texts):
            yield implausible("resolution", resolution.text, "starts at its second clause", resolution.where)


def _not_held(item: MinuteItem, texts: Sequence[str]) -> list[str]:
    """The paragraphs that do not end in a resolution's words."""
    if not texts:
        return []
    held = key_of(" ".join(resolution.text for resolution in item.resolutions))
    return [text for text in texts if key_of(text)[-COMPARED_CHARS:] not in held]


def _cued_paragraphs(texts: Sequence[str]) -> list[str]:
    """The paragraphs with a decision cue, except a heading "DECISION" over another cue, or over a vote and a cue."""
    texts = [
        text
        for text, below in pairwise([*texts, ""])
        if not text.endswith(("...", "…"))  # an excerpt on a web page
        and not (IGNORED_DECISIONS.starts(below) and not text.endswith("."))
        and not (_DECISIONS_HEADING.fullmatch(text) and _starts_with_reference(below))  # of the planning authority
    ]
    cued = [
        bool(_DECISION_CUE.match(text) or (contains_any(text, _CUE_WORDS) and _DECISION_CUE.search(text)))
        for text in texts
    ]

    def heads_cue(index: int) -> bool:
        below = cued[index + 1 : index + 3]
        return below[:1] == [True] or (below == [False, True] and parse_vote(texts[index + 1]) is not None)

    return [text for index, text in enumerate(texts) if cued[index] and (" " in text or not heads_cue(index))]


def _fault_in(resolution: str, headings: Sequence[str]) -> str | None:
    """Describe why a resolution appears to start or end in the wrong place, if it does."""
    if _LEADING_CUE.match(resolution):
        return "starts with the words that introduce it"
    match = _NOT_IN_RESOLUTION.search(resolution)
    overrun = match[0] if match else next((text for text in headings if _ends_with_section(resolution, text)), None)
    return overrun and f"runs on into {quoted(overrun)}"


def _ends_with_section(resolution: str, heading: str) -> bool:
    """Whether a heading is inside a resolution, and is neither its first clause nor the sub-heading of later ones."""
    at = resolution.find(heading)
    return at > 0 and not (_FIRST_CLAUSE.match(resolution, 0, at) or _LATER_CLAUSE.match(resolution, at + len(heading)))


def _stray_clauses(item: MinuteItem, texts: Sequence[str]) -> list[str]:
    """The paragraphs that start with "That" and are in no resolution or motion."""
    clauses = [match for text in texts if (match := _THAT_CLAUSE.match(text))]
    if not clauses:
        return []
    recorded = [resolution.text for resolution in item.resolutions] + [motion.text or "" for motion in item.motions]
    held = key_of(" ".join(recorded))
    wordings = {match.string: match.string[match.end() : tail_start(match.string)] for match in clauses}
    return [match.string for match in clauses if key_of(wordings[match.string][:COMPARED_CHARS]) not in held]


def _check_declarations(item: MinuteItem, texts: Sequence[str], declarers: Set[str]) -> Iterator[Diagnostic]:
    """Report a declaration that gave no record, unless it recalls one that did: "Cllr Ash, having declared ..."."""
    if item.declarations or DECLARATIONS_TITLE.search(item.title or ""):  # `declarations` checks such an item
        return
    lost = [
        (text[match.start() :], paragraph.where)
        for text, paragraph in zip(texts, item.paragraphs, strict=True)
        if "interest" in text
        for match in _DECLARATION.finditer(text)
        if "having" not in match[0] or declarers.isdisjoint(folded_words(match[0]))
    ]
    if lost:
        wording, where = lost[0]
        what = f"a declaration of interest, {quoted(wording)}"
        yield unclaimed("declaration-unclaimed", item, what, len(lost), 0, where)


def _check_applications(item: MinuteItem) -> Iterator[Diagnostic]:
    decided = any(
        _APPLICATION_OUTCOME.search(resolution.text) for resolution in item.resolutions if resolution.basis == "cue"
    )
    if decided and not item.applications and _names_application(item.title or ""):
        yield unclaimed("application-unclaimed", item, "a planning application", 1, 0)
    elif decided and any(map(_lacks_outcome, item.applications)) and not _is_split_decision(item):
        found = sum(application.outcome is not None for application in item.applications)
        first = next(filter(_lacks_outcome, item.applications))
        name = first.reference or quoted(first.site or first.proposal or item.title or "")
        what = f"the outcome of application {name}"
        yield unclaimed("application-unclaimed", item, what, len(item.applications), found)


def _is_split_decision(item: MinuteItem) -> bool:
    """Whether a minute's only application is granted in part and refused in part."""
    return len(item.applications) == 1 and any(_SPLIT_DECISION.search(decision.text) for decision in item.resolutions)


def _lacks_outcome(application: Application) -> bool:
    """Whether an application has no outcome, and no consultee's comment such as "Recommend approval"."""
    return application.outcome is None and ADVISORY.search(application.outcome_raw or "") is None


def _names_application(title: str) -> bool:
    """Whether a title has the number of an application, and not of an executive decision: "Decision 31/00012"."""
    references = [reference for reference in find_references(title) if reference.end <= REFERENCE_CHARS]
    return any(found.is_planning or "decision" not in title[: found.start].lower() for found in references)


def _starts_with_reference(title: str) -> bool:
    return any(reference.end <= REFERENCE_CHARS for reference in find_references(title))
