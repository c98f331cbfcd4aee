"""Read the sentences and list entries of an item about interests, in English and Welsh.

The setting is the main evidence: a member who is the subject of a sentence there is declaring an interest, unless the
words say otherwise. `Force` grades the words, and the extractor weighs that against the setting.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.attendance.declarers import ADVERBS, Subject, does_likewise, find_subjects, is_agent
from agendaparse.grammar.attendance.interests import InterestDetails, find_item_mentions, names_business, read_interest
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.names.parse import PersonText, parse_role
from agendaparse.grammar.names.titles import ANY_TITLE, CLLR, CLLRS
from agendaparse.grammar.sentences import sentences

_WELSH_INTEREST = "[bf]uddian|d?diddordeb|[cg]ysylltiad|[cg]yswllt"
_NAMED_INTEREST = regex.compile(rf"(?i)\b(?:interests?\b|(?-i:DPI)\b|declarations?\b|disclosures?\b|{_WELSH_INTEREST})")
_FORMAL_VERB = regex.compile(
    r"""(?ix) \b (?: declar(?:ed|es|ing) | disclose[ds] | registered | ddatgan | datganodd | datganwyd | datganiad
      | (?:left|withdrew) \s [^.]{0,60} \b (?:as|because|since)\ss?he\shad\san?\s  # "left as he had an interest"
        (?: (?:personal|prejudicial|disclosable|(?:non-)?pecuniary|and) \s )* interest
    ) \b"""
)
_DECLARING = regex.compile(
    rf"""(?ix) \b (?:
        (?<!\bbe\s) (?:declare|disclose)[ds] \b (?!\s(?:the\smeeting|no\b))
      | (?<!declared\s) (?:an?|his|her) \s (?: (?!(?:no|to|of|on)\b) [\w‘’'-]+ \s ){{0,4}}  # "had a personal interest"
        (?:interest|connection|declaration|disclosure) \b
      | transparency | openness | lobbied | {_WELSH_INTEREST} )"""
)

# What is not a declaration.
_NONE = regex.compile(
    r"""(?ix) \b (?: no(?![.\s]*\S{0,4}\d) | none | nil | nothing ) \b
              [^,;–]{0,60} \b (?:declar|interest|made|received|disclos)         # "None were made", not "Item No. 5"
    | (?:\bnot|n['’]t) \s (?:\w+\s){0,4} (?:any|ha[ds]|have|hold|declare) \b    # "did not think that he had"
      [^,;–]{0,60} \b (?:declar|interest)
    | \b (?:is|was|were) \s (?:not|no\slonger) \s an? \b                        # "was not a member"
    | ^ (?:none|nil|dim|ni) \b | \b (?:were|had|declared) \s none
    | ^ (?: n/?a | not\sapplicable | no | [-–—]+ ) \.? $"""
)
_ONLY_SOME = regex.compile(r"(?i)\b(?:other|further|pecuniary|prejudicial|dispensations?|whip\w*)\b")
_EXCEPTION = regex.compile(r"\b(?:but|although|however|other\sthan)\b")
_ADVICE = regex.compile(
    rf"""(?ix) \b (?:
        (?:ask|invit|remind|request)e?[ds] \b
        (?! \s(?:that|for)\sit                                                  # not "asked that it be noted"
          | [\w\s]{{0,20}} \s (?<!(?:if|whether)\s) (?:his|her|s?he) \b )       # nor "reminded Members of her"
      | whether | queried | should | must | (?:are|were)\s(?:required|advised)
      | ^to\s\w+                                                                # "To receive declarations"
      | (?:that|if|where|dispensations?\sto) \s (?:any|all|those|members|an?\smember|(?-i:{CLLRS}(?!\s\p{{Lu}})))
      | (?:that|if|when|where|how) \s (?: any(?:one|body) | an?\s{CLLR}
          | an? \s (?:[\w-]+\s){{0,3}} interest \s (?:\w+\s){{0,5}}              # "that an interest should be declared"
            (?:should|must|could|to) \s (?:\w+\s)? be (?!\sdeclared\sby\s(?:her|him)) )
      | any \s (?:\w+\s){{0,3}} (?:interest|declaration)s? ) \b"""
)
_RULE = regex.compile(r"\b(?:must|should|may|required)\b")  # "Members who have declared an interest must leave"
_PROCEEDINGS = regex.compile(  # what somebody did at the meeting
    r"""(?ix) \b (?:
        apolog\w+ | absent | substitut\w+ | arriv\w+ | observe[dr]? | (?:was|were)\s(?:not\s)?(?:present|elected|late)
      | (?:joined|opened|entered|chaired)\sthe\smeeting | le(?:ave|ft)\s(?:the\smeeting\s)?(?:at|early)
      | welcom\w+ | thank\w+ | congratulat\w+ | (?:proposed|moved)(?=\s(?:that|by|and|the)|[,:]) | seconded
      | (?:in|took)\sthe\schair | chair\w*\s(?:of|for)\sth\w+\smeeting | ^(?:is|was)\s(?:an?|the)\s(?:new|cabinet)
      | dispensations? | register\sof | forms? (?=\W*$|\s(?:to|and|for)) ) \b"""
)
_PAPERWORK = regex.compile(r"(?i)\b(?:oath|acceptance)\sof\soffice\b|\b(?:interests?|declaration)\sforms?\b")
_ALREADY = regex.compile(  # the declaration is recorded elsewhere
    r"""(?ix) \b (?: having\s+(?:already\s+|previously\s+|earlier\s+)?declared | after\s+declaring
      | (?: should\s+read | (?:amend|correct)\w+\b .{0,120}? \sto\s+(?:show|read|record) )  # in the last minutes
        \b .{0,80}? \bdeclared ) \b"""
)
_ABOUT_ANOTHER = regex.compile(
    rf"""(?x) (?!declared) \p{{Ll}}+ \s that \s {ANY_TITLE} \b (?!.*\b(?:his|her)\b)     # "said that Cllr"
    | {ADVERBS} (?: (?:took|assumed) \s (?:over\s)? the \s (?i:chair) | presided | stood\sin | deputised
                  | chaired \s th\w+ \s (?:meeting|item|part|debate|discussion) ) \b           # for whoever declares
      (?! .* \b (?:and|but|s?he) \s {ADVERBS} (?:declared|disclosed|had) \b )"""
)
_OTHER_SENSE = regex.compile(
    r"""(?ix) \b (?: public | best | (?<!(?:conflict|declaration)s?\s) of ) \s interest \b  # "expression of interest"
    | \b registered \s \w+ \s interest \s in \s (?!planning) \w+ing \b          # "registered an interest in buying"
    """
)

# What shows that a statement is about its subject.
_SELF = regex.compile(r"\b(?:s?he|they|his|her|their|being|as\san?)\b")
_OWN = regex.compile(
    r"""(?ix) \b (?: s?he | his | her | (?<!\bbe\s)(?:declare|disclose)[ds] | lobbied | d?datgan\w*
      | (?:made|\w+ed) \s (?:an?|by|from) ) \b                                  # "noted an", "was made by"
    """
)
_TIE = regex.compile(  # a state and not an event
    rf"""(?x) (?: ^ | \b(?:s?he|they)\s | (?:\b(?:his|her)|^['’]s)\s[\w-]+\s ) {ADVERBS}    # "she", "her son"
    (?: (?:is|are|was|were|ha[ds]\sbeen) \s {ADVERBS}                           # "is a trustee", "were tenants"
        (?: an? | the | \p{{Lu}}\w+ | \w+s | (?:known|related|married)\sto | employed )
      | (?!does)\p{{Ll}}{{3,}}s | knew | lived | owned | worked | sat ) \b      # "rents"
    """
)
_ENTRY = regex.compile(  # no verb follows the name
    r"""(?x) \W*$ | \s?[-–—:(] | , [^,]* $                                      # "Cllr Ash - Allotments"
    | ,?\s (?: [\p{Lu}\d] | (?: re | regarding | ynghylch | parthed | in | on | for | with | as    # "Cllr Ash re 412"
                              | agenda | items? | minutes? | personal | prejudicial | about | concerning
                              | relating | (?:one|did\sso)\s(?:in|on|for) ) \b )"""
)

# Where the words of an interest start and end.
_CLAUSE_BREAK = regex.compile(r"[,;]\s(?!who\b)|\s[-–—]\s|\s(?=(?:and|but|although|however|other\sthan|which)\b)")
_APPOSITION = regex.compile(  # "Cllr Ash, as a trustee, declared"
    r"(?:\s?\([^()]{1,120}\),?|,\s[^,]{1,120},|,)(?=\s(?:also\s)?(?:\p{Ll}+ed\s(?!by|to|at)|(?:said|made|had|left)\b))"
)
_INTRODUCTION = regex.compile(
    rf"""(?x) [\s,:–—-]*+
    (?: {ADVERBS} (?:ha[ds]\s|have\s)? {ADVERBS}
        (?: (?i:declare[ds]|disclose[ds]|ddatgan) | wished\sto\sdeclare | (?:was|were|is|are)\s(?:declaring|disclosing)
          | (?:left|withdrew) \s .{{0,60}} \s (?: declared | s?he\shad(?=\san?\s) )
          | (?:\p{{Ll}}+ed|said|made|had|has)                                   # "advised she", "raised an interest"
            (?= \s(?:s?he|they)\b | \san?\s[\w\s-]{{0,40}}(?:interest|declaration|statement) )
          | (?:\p{{Ll}}+ed|said) (?:\s\p{{L}}+){{0,4}}? (?=\sthat\b)            # "wished it to be noted that"
        ) \b [\s,:]*
      | (?: re | regarding | in\s(?:respect\sof|relation\sto) | in | on | for | ynghylch | parthed ) \s )?
    (?: (?:that|[fb]od) \s )? (?: (?:s?he|they|both) \s (?:each\s)? ha(?:d|ve|s) \s (?=an?\s|the\s) )?"""
)
_NEXT_ACTION = regex.compile(  # what the member did next is not part of the interest
    r"""(?isx) (?: ^ | [,;]\s+ | [,;]?\s+and\s+ ) (?: (?:therefore|then|so|she|he|they|would) \s+ )*
      (?: left | leave | withdr\w+ | vacated | retired | remained | stayed           # "and then left the room"
        | took\s+no | take\s+no | did\s+not | abstain\w* ) \b .* $
    | (?: ^ | ,\s+ | \s+(?=ac?|gan|fe) ) (?: (?:ac?|gan|fe\s+wnaeth) \s+ )*
      (?: ni\s+chymer | ymatal | g?adael | gadawodd ) .* $                           # "a gadawodd yr ystafell"
    """
)
_NEXT_INTEREST = regex.compile(  # "... in item 5 and a prejudicial interest in item 6"
    rf"(?:[,;]?\sand|[,;])(?<=(?i:interest).{{0,400}})(?=\s(?:s?he\s)?{ADVERBS}(?:declared\s)?an?\s(?:[\w-]+\s){{0,4}}(?i:interest)\s(?:in|on)\b)"
)
_NEXT_BUSINESS = regex.compile(  # "...; Item 6 - Cllr Elm", "..., and on item 6, Cllr Elm declared"
    rf"(?:;|,\sand)\s(?=(?:\p{{Ll}}+\s){{0,4}}(?i:(?:agenda\s)?item|minute)\s[^;,]{{1,80}}[-–—:,]\s{ANY_TITLE}\b)"
)
_JOINING_WORDS = regex.compile(
    r"""
    (?r)                                                                   # matched backwards from the end
    (?: [,;]? \s (?:and|&|a['’]r|but|while|whilst|also|as\sdid|by) ){0,2}  # "a trustee, and also"
    [\s,;:.–—-]*
    """,
    regex.VERBOSE,
)
_IN_BRACKETS = regex.compile(r"^\(([^()]*)\)$")
_DOT_LEADER = regex.compile(r"(?<![.…])(?:…|\.{3})[.…]{2,}\s*")
_LEAD_IN = regex.compile(r"(?i)\b(?:the\sfollowing|as\sfollows|listed\sbelow|undernoted)\b|:[\s–—-]*$")


class Force(Enum):
    """How far the words of a statement show that it declares an interest."""

    EXPLICIT = auto()  # "Cllr Ash declared an interest"
    TIE = auto()  # "Cllr Ash said that she was a trustee"
    REMARK = auto()  # anything else that members say of themselves or of an item
    ENTRY = auto()  # "Cllr Ash - Allotments", or a name alone
    UNCLEAR = auto()  # "Cllr Ash reported on the hall"
    NIL = auto()  # "Cllr Ash had no interest"
    PROCEDURE = auto()  # a reminder, a question, apologies


@dataclass(frozen=True, slots=True)
class Statement:
    """A clause or a list entry, which may be a declaration.

    Attributes:
        text: All its words.
        subject: Who it is about; None for a heading, a lead-in or other text.
        who: The subject as printed.
        interest: The words that would describe the interest.
    """

    text: str
    subject: Subject | None
    who: str
    force: Force
    interest: str | None
    details: InterestDetails

    @property
    def is_lead_in(self) -> bool:
        """Whether it introduces a list."""
        return _LEAD_IN.search(self.text) is not None

    @property
    def mentions_interests(self) -> bool:
        """Whether it has a word such as "interest" or "declared"."""
        return self.force is Force.EXPLICIT or _NAMED_INTEREST.search(self.text) is not None

    @property
    def is_formal(self) -> bool:
        """Whether it is a declaration wherever it is printed, and does not only recall one."""
        text = _OTHER_SENSE.sub("", self.text)
        return self.force is Force.EXPLICIT and has_formal_declaration(text) and not _ALREADY.search(text)

    @property
    def is_own(self) -> bool:
        """Whether it is about its subject, who might otherwise be advising the members."""
        return _OWN.search(self.text) is not None

    @property
    def denies_all(self) -> bool:
        """Whether it says that nobody declared an interest of any class."""
        return self.force is Force.NIL and self.subject is None and not _ONLY_SOME.search(self.text)


def find_statements(text: str, names: Sequence[PersonText] = ()) -> Iterator[Statement]:
    """Split a paragraph into statements, with one for each subject and interest.

    Args:
        text: A paragraph or a list entry.
        names: People known to attend, so that untitled names and initials are known too.
    """
    whole = (sentence for _, sentence in sentences(_DOT_LEADER.sub(" – ", text)))
    for sentence in (part for full_sentence in whole for part in _NEXT_BUSINESS.split(full_sentence)):
        if subjects := find_subjects(sentence, names):
            yield from _clauses(sentence, subjects)
        else:
            yield Statement(sentence, None, "", _force("", sentence), _trimmed(sentence), read_interest(sentence))


def has_formal_declaration(text: str) -> bool:
    """Whether a paragraph has a formal declaration, with a verb such as "declared" and the word "interest"."""
    named = "nterest" in text or "uddiant" in text or "iddordeb" in text or "DPI" in text
    return named and _FORMAL_VERB.search(text) is not None


def declares_nothing(text: str) -> bool:
    """Whether a text says that there is no interest: "None", "N/A", "No interests declared"."""
    return _force("", text) is Force.NIL


def _clauses(sentence: str, subjects: Sequence[Subject]) -> Iterator[Statement]:
    """Give each subject the words up to the next one. The words before the first apply to all of them."""
    opening = sentence[: subjects[0].start]
    is_empty = _NONE.search(opening) or (_ADVICE.search(opening) and not _FORMAL_VERB.search(opening))
    if is_agent(sentence, subjects[0]) and is_empty and not _EXCEPTION.search(opening):
        yield Statement(sentence, subjects[0], "", Force.NIL, None, InterestDetails())
        return
    if _NONE.search(opening) or (_ADVICE.search(opening) and not _ALREADY.search(sentence)):
        opening = ""  # "Members were reminded of the code - Cllr Ash declared"
    above: Statement | None = None
    for subject, end in zip(subjects, [*(later.start for later in subjects[1:]), len(sentence)], strict=True):
        who = sentence[subject.start : subject.end]
        rest = sentence[subject.end : end]
        if above is not None and does_likewise(sentence, subject):
            yield replace(above, subject=subject, who=who, interest=_trimmed(rest) or above.interest)
        elif above is not None and _announces_names(above) and _trimmed(rest) is None:
            yield replace(above, subject=subject, who=who)
        elif subject.people and is_denied(sentence, subject.end + 1):  # "whether Cllr Ash had declared"
            yield Statement(opening + who + rest, subject, who, Force.NIL, None, InterestDetails())
        else:
            for words in _NEXT_INTEREST.split(rest):
                above = _statement(opening, subject, who, words)
                yield above


def _announces_names(statement: Statement) -> bool:
    """Whether a clause is made by the people listed after it: "Two members declared an interest as trustees:"."""
    return statement.is_formal and statement.text.rstrip().endswith(":")


def _statement(opening: str, subject: Subject, who: str, words: str) -> Statement:
    predicate = words[aside.end() :] if (aside := _APPOSITION.match(words)) else words
    force = Force.PROCEDURE if subject.kind == "group" and _RULE.search(words) else _force(opening, predicate)
    interest = _trimmed(_INTRODUCTION.sub("", predicate, count=1))
    details = read_interest(words, opening).completed_by(read_interest(opening))
    if force is Force.ENTRY:  # it may start with a number alone
        details = details.completed_by(read_interest(interest or ""))
    if interest is None or (names_business(opening) and not details.items):
        interest = " – ".join(filter(None, (_trimmed(opening), interest))) or None
    return Statement(opening + who + words, subject, who, force, interest, details)


def _force(opening: str, predicate: str) -> Force:
    """Classify a statement by its first clause, so that a disclaimer after an interest does not cancel it."""
    words = predicate.strip(" ,:–—-") or predicate
    first = _CLAUSE_BREAK.split(words, maxsplit=1)[0].strip("() ")
    if _is_nil(first, words):
        return Force.NIL
    if _ABOUT_ANOTHER.match(words):
        return Force.UNCLEAR
    declaring = next((verb for verb in _DECLARING.finditer(words) if not is_denied(words, verb.start())), None)
    advice = _ADVICE.search(words)
    if _PAPERWORK.search(words) or (advice and advice.start() < (declaring.start() if declaring else len(first))):
        return Force.PROCEDURE
    if not declaring and (_PROCEEDINGS.search(opening + first) or parse_role(first) in ("chair", "vice_chair")):
        return Force.PROCEDURE
    if declaring or _DECLARING.search(opening):
        return Force.EXPLICIT
    return Force.ENTRY if _ENTRY.match(predicate) else _force_of_narrative(opening, words)


def _is_nil(first_clause: str, words: str) -> bool:
    """Whether a statement starts by denying an interest, and no exception follows: "..., but was a trustee"."""
    nil = _NONE.search(first_clause)
    declaring = _DECLARING.search(first_clause)
    says_none = nil is not None and not _NAMED_INTEREST.search(first_clause, 0, nil.start())
    if not says_none and not (
        declaring and is_denied(first_clause, declaring.start()) and not _ADVICE.search(first_clause)
    ):
        return False
    return not any(
        _TIE.search(exception.strip()) or _DECLARING.search(exception) for exception in _EXCEPTION.split(words)[1:]
    )


def _force_of_narrative(opening: str, words: str) -> Force:
    if _TIE.search(words):
        return Force.TIE
    if _NONE.search(words):
        return Force.NIL
    is_relevant = _SELF.search(words) or find_item_mentions(opening + words) or find_references(opening + words)
    return Force.REMARK if is_relevant else Force.UNCLEAR


def _trimmed(text: str) -> str | None:
    words = _NEXT_ACTION.sub("", text.lstrip(" ,:–—-"))
    end = _JOINING_WORDS.match(words)
    return _IN_BRACKETS.sub(r"\1", words[: end.start()] if end else words) or None
