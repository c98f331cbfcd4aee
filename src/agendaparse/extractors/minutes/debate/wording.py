"""The wording of a motion, where it is printed below the movers or in the statement before them."""

from collections.abc import Sequence, Set
from dataclasses import replace
from itertools import takewhile

from agendaparse.document import Block
from agendaparse.extractors.minutes.blocks import opening_cue_of
from agendaparse.extractors.minutes.body.continuation import MAX_CAPTION_WORDS, Continuation, starts_list
from agendaparse.extractors.minutes.body.quotations import is_quotation, quotation_end, starts_quotation
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import split_labelled
from agendaparse.grammar.applications.outcomes import names_outcome
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import describes_building_works, starts_proposal
from agendaparse.grammar.applications.works import is_public_works
from agendaparse.grammar.debates.announcements import Announcement, is_caption_with_owner, is_edit
from agendaparse.grammar.debates.motion_lines import may_be_caption
from agendaparse.grammar.debates.motions import find_moves, has_move
from agendaparse.grammar.debates.questions import mentions_members_motion
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.roll_calls import parse_division, parse_side
from agendaparse.grammar.debates.voters import is_name_list
from agendaparse.grammar.decisions.paragraph_kinds import is_operative, is_proceedings
from agendaparse.grammar.decisions.predicates import find_predicates, is_dated
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.label_ends import LABEL_END
from agendaparse.grammar.meetings.nouns import BODY_NOUNS, OWN_BODY
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.titles import CHAIR, CLLRS
from agendaparse.grammar.names.words import HONORARY, ORGANISATIONS
from agendaparse.grammar.sentences import ends_clause, is_finished, last_sentence, sentences

_APPROVING = frozenset("accept adopt agree appoint approve confirm co-opt decide elect ratify resolve".split())
_LINK_TO_MOVERS = regex.compile(  # "The fee was approved|, and this was| proposed by"
    r"""(?r) (?: [\s,;:(\[–—-]
              | \b(?:and|this|which|was|were|duly|as|being|having\sbeen|(?:up)?on(?:\s(?:a|the))?)\b ){0,20}""",
    regex.IX,
)
_ONLY_OUTCOME = regex.compile(  # says nothing of what was moved: "This was agreed", "All approved"
    r"(?:(?:it|this|they|all|the|motion|members|council|committee|was|were|in|favour|\w{2,12}(?:ed|ly))\b\W*){1,6}",
    regex.IX,
)
_INSTRUCTION = regex.compile(r"(?:(?:The )?Clerk|\p{Lu}{2,3}) to \p{Ll}")  # "Clerk to write to the bank"
_PROPOSED = regex.compile(  # "It was proposed| that ...", "Motion| to ..."
    r"(?:\b(?:proposed|suggested|recommended)|^(?:an?\s)?(?:motion|proposal)"
    r"|^the\s(?:motion|proposal|(?P<decided>resolution|decision))\swas:?)\s(?=(?:that|(?:not\s)?to)\s)",
    regex.IX,
)
_BUSINESS = regex.compile(
    rf"""
      ^(?:acceptance|adoption|appointment|approval|confirmation|co-?option|election) \sof\s
       (?!.*\b(?: was|were|is|are|ha[sd]|will|[cw]ould|came|took|received                   # Approval of the accounts
                | (?:appear|await|depend|look|remain|require|seem)(?:s|ed) )\b)
    | \b(?:agreed|offered) \sto\s
      (?: be\s(?:appointed|elected|co-opted) | take\son\sthe\s(?:position|post|role) )\b    # Ash agreed to be elected
    | ^(?:the\s)? (?:{OWN_BODY}|members|{CLLRS}) \smade\sno\sobjection                      # but not a consultee
    | ^no\s (?:comments?\sor\s)? objections? \.?$
    """,
    regex.IX,
)
_SEAT = regex.any_of((*BODY_NOUNS, *ORGANISATIONS, "group", "rep", "representative", "trustee", "warden"))
_NOMINATION = regex.compile(  # to a post or a body: "Treasurer: Mrs Ash", but not "Applicant: Mrs Ash"
    rf"[^:.]{{0,80}}\b(?i:{CHAIR}|{HONORARY}|{_SEAT})s?{LABEL_END}\s(?P<names>[^:]{{3,120}})"
)


def statement_before(text: str) -> str | None:
    """Return the last sentence before some movers, if it proposes or decides something: "The fee was approved."."""
    sentence = _sentence_before(text)
    if " " not in sentence or has_move(sentence):
        return None
    if (proposed := _PROPOSED.search(sentence)) is not None:
        return sentence[proposed.end() :]
    if _INSTRUCTION.match(sentence):
        return _decision_before(text[: text.rindex(sentence)]) or sentence
    is_decision = approved_before(text) and _ONLY_OUTCOME.fullmatch(sentence) is None
    return sentence if is_decision or is_operative(sentence) or _names_business(sentence) else None


def _names_business(sentence: str) -> bool:
    """Return whether words without a verb of deciding say what is put to the meeting, or who is put forward."""
    if (business := _BUSINESS.search(sentence)) is not None:
        return not is_denied(sentence, business.start())
    nomination = _NOMINATION.fullmatch(sentence)
    if nomination is None:
        return False
    return starts_with_person(nomination["names"]) and is_name_list(nomination["names"])


def _decision_before(text: str) -> str | None:
    """Return the decision that a text ends in, apart from instructions such as "Clerk to order it"."""
    others = [sentence.strip() for _, sentence in sentences(text) if not _INSTRUCTION.match(sentence)]
    return others[-1] if others and _states_business(others[-1]) else None


def _states_business(sentence: str) -> bool:
    """Return whether a sentence says what the meeting approved, and names no movers of its own."""
    if has_move(sentence) or _ONLY_OUTCOME.fullmatch(sentence):
        return False
    verbs = (predicate for predicate in find_predicates(sentence, past_only=True) if predicate.verb in _APPROVING)
    return any(predicate.agent != "other" and not is_dated(sentence, predicate) for predicate in verbs)


def listed_above(body: Sequence[Block], index: int) -> Sequence[Block]:
    """Return a wording and its table that are directly above some movers: "That these payments be made:"."""
    blocks = body[max(0, index - 2) : index]
    is_wording = len(blocks) == 2 and blocks[0].text.startswith("That ") and blocks[0].text.endswith(":")
    return blocks if is_wording else ()


def approved_before(text: str) -> bool:
    """Return whether the last sentence before some movers says that the meeting approved something."""
    sentence = _sentence_before(text)
    return sentence.lower().strip(".") == "carried" or any(
        predicate.status == "stated"
        or (predicate.status, predicate.form) == ("earlier", "fragment")  # "Minutes agreed on 4 May"
        for predicate in find_predicates(sentence, past_only=True)
        if predicate.verb in _APPROVING and predicate.is_narrated and predicate.agent != "other"
    )


def follows_statement(text: str) -> bool:
    """Return whether the words before some movers say anything, unlike "This was"."""
    return " " in _sentence_before(text)


def states_resolution(text: str) -> bool:
    """Return whether the last sentence before some movers is like "The resolution was to let the pier"."""
    proposed = _PROPOSED.match(_sentence_before(text))
    return proposed is not None and proposed["decided"] is not None


def _sentence_before(text: str) -> str:
    link = _LINK_TO_MOVERS.match(text)
    return last_sentence(text[: link.start() if link else None]).lstrip(" ,;.)]")


def wording_below(body: Sequence[Block], index: int, starts: Set[int], *, announced: bool) -> list[Block]:
    """Return the blocks below the movers that hold the wording of their motion.

    Args:
        body: The blocks of the minute.
        index: The index of the block with the movers.
        starts: The ids of the blocks that start a numbered paragraph.
        announced: Whether the movers' sentence says that the wording follows.
    """
    if index + 1 >= len(body):
        return []
    intro = body[index] if index >= 0 else Block()
    first = body[index + 1]
    if not starts_quotation(first) and (_interrupts(first) or not _starts_wording(intro, first, announced=announced)):
        return []
    if (end := quotation_end(body, index + 1)) > index + 1:
        return list(body[index + 1 : end + 1])
    if is_quotation(first):
        return [first]
    blocks = Continuation(intro, "", starts, _interrupts, _reports_debate).read(body[index + 1 :])
    if len(blocks) == 1 and _is_title(first) and not _is_title(intro):
        rest = wording_below(body, index + 1, starts, announced=True)
        blocks += rest if any(map(_reads_as_motion, rest)) else []
    return blocks


def _is_title(block: Block) -> bool:
    """Return whether a block may be the title above the wording of a motion: "Pier tolls"."""
    is_short = 0 < block.word_count <= MAX_CAPTION_WORDS and block.label is None
    return is_short and not (ends_clause(block.text) or is_operative(block.text) or has_move(block.text))


def until_debate(blocks: Sequence[Block]) -> list[Block]:
    """Return the blocks between a caption and the movers, without any speeches that follow the wording."""
    operative = (at for at, block in enumerate(blocks) if not block.bullet and is_operative(block.text))
    end = max(operative, default=0) + 1
    return [*blocks[:end], *takewhile(lambda block: not is_proceedings(block.text), blocks[end:])]


def describes_application(blocks: Sequence[Block], heading: Block | None) -> bool:
    """Return whether the blocks below "Proposal:" are the works or fields of a planning application, and no motion."""
    first = blocks[0].text if blocks else ""
    if heading is not None and any(reference.is_planning for reference in find_references(heading.full_text)):
        return starts_proposal(first) or not (is_operative(first) or names_outcome(first))
    if is_operative(first):
        return False
    fields = (field for block in blocks for field, _ in split_labelled(block.text))
    return not {"site", "applicant"}.isdisjoint(fields) or (
        describes_building_works(first) and not is_public_works(first)
    )


def announced_wording(body: Sequence[Block], index: int, starts: Set[int], announcement: Announcement) -> list[Block]:
    """Return the blocks with the wording that the block at an index announces. The movers may come between."""
    if index + 2 < len(body) and _only_names_movers(body[index + 1].text):
        index += 1
    blocks = wording_below(body, index, starts, announced=True)
    if not (blocks and (announcement.is_explicit or any(map(_reads_as_motion, blocks)))):
        return []
    return [*blocks[:-1], _without_movers(blocks[-1])]


def _without_movers(block: Block) -> Block:
    """Return a block up to the end of its quotation, if the movers follow in the same paragraph."""
    quoted, mark, rest = block.text.rpartition("”")
    return replace(block, text=quoted + mark) if mark and has_move(rest) else block


def _only_names_movers(text: str) -> bool:
    """Return whether a paragraph is like "Cllr Elm seconded it.", and has no wording of its own."""
    moves = find_moves(text) if last_sentence(text) == text else []
    return len(moves) == 1 and moves[0].text is None and not moves[0].follows and not find_results(text)


def _reads_as_motion(block: Block) -> bool:
    if starts_quotation(block) or is_edit(block.text):
        return True
    return any(is_operative(sentence) for _, sentence in sentences(block.text))


def _starts_wording(intro: Block, first: Block, *, announced: bool) -> bool:
    if announced or (intro.text.endswith(":") and not find_results(intro.text)):
        return not is_proceedings(first.text)
    if first.bullet:
        return not intro.bullet
    if first.label is not None and not (starts_list(first) and not is_finished(intro.text)):
        return first.text.startswith("That ")
    return is_operative(first.text) or (is_edit(first.text) and "amendment" in intro.text.lower())


def _reports_debate(text: str) -> bool:
    """Return whether a paragraph is narrative about the meeting, or refers to a question by the member who moved it."""
    return is_proceedings(text) or (mentions_members_motion(text) and not is_operative(text))


def _interrupts(block: Block) -> bool:
    """Return whether a block is a decision, or reports a motion or a vote."""
    if block.table is not None:
        return sum(parse_side(cell.text) is not None for cell in block.table.cells) > 1
    if (cue := opening_cue_of(block)) is not None and not cue.present_tense:
        return True
    if has_move(block.text):
        return True
    if block.bullet or is_operative(block.text):
        return False
    is_caption = may_be_caption(block.text) or is_caption_with_owner(block.text)
    return is_caption or bool(find_results(block.text) or parse_side(block.full_text) or parse_division(block.text))
