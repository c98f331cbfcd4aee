"""Cue phrases for the kind of a paper (agenda, minutes, report, plan, letter), in English and Welsh.

No phrase decides by itself: the cues are features of the classifier in `agendaparse.split.pages`. In a phrase, `a/b`
means either word, `^` the start of a block, `$` its end and `#` a number.

A report's labels and headings are not phrases here. `kind_cues` takes them from the vocabulary of reports.
"""

import re
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from itertools import product

from agendaparse.grammar.reports.label_features import Label, specific_label
from agendaparse.grammar.text import contains_any

type Trie = dict[str, Trie]
"""Phrases by their first word, then their second, and so on. The key "" holds the cues of a phrase that ends there."""

_WORD = "[a-zß-öø-ɏḀ-ỿ]++"  # in lower-case Latin letters, which are twice as quick to find as any letters
_WORDS = re.compile(rf" ?(?:({_WORD}(?:'{_WORD})?|[-:.£%])|[0-9][0-9.,:/]*)")  # the group is empty for a number
_LABEL_TOKENS = frozenset({"#", ".", ":", "-"})  # the number or bullet of a block

CUES: dict[str, str] = {
    # headings of minutes, and notices of a future meeting
    "minutes title": """
        ^ minutes/minute of; ^ minutes/cofnodion $;
        ^ draft/final/public/open/unconfirmed/unapproved/approved/confirmed minutes; ^ notes/record/proceedings of;
        minutes of the/a meeting; minutes of meeting/parish/town/community/council/annual; minutes $; minutes #;
        m i n u t e s; ^ cofnodion y/cyfarfod; notes of the/a meeting; meeting notes/minutes; minutes for the;
        ^ meeting summary/record $
        """,
    "decisions title": """
        ^ decisions $; ^ decisions taken/made by/at/of; notice/list/summary/record/schedule/statement of decisions;
        decision notice/list/sheet/summary; decisions of the; ^ decision
        """,
    "decided by a body": """
        taken/made by : cabinet/council/executive/board; taken/made by : the cabinet/council/executive/board;
        taken/made by the cabinet/council/executive/committee/board; ^ committee/board/cabinet/panel :;
        cabinet/council/committee/board/executive resolved/decided/agreed that/to/:
        """,
    "held": """
        held at/on/in/by/via/virtually/remotely/online; which was held; took place; at a meeting of; gynhaliwyd;
        meeting held; was held; cynhaliwyd
        """,
    "to be held": """
        to/will/shall be held; will/to take place; will meet; will commence/start; next meeting of the; i'w gynnal;
        meeting to be; due to be held
        """,
    "agenda title": """
        ^ agenda $; ^ agenda for/of/and; ^ public/draft/final/revised/supplementary/open agenda; a g e n d a;
        agenda $; ^ agenda part/- part; ^ rhaglen; ^ business $; order of business; business to be; agenda #;
        the following business; b u s i n e s s; items of business
        """,
    "summons": """
        summon; summons; summoned; notice is given/hereby; hereby give/given/invited; give notice;
        notice of meeting/the/a/an; notice of public/annual/ordinary/council/parish;
        you are invited/requested/asked/required/cordially/hereby; are invited/requested/required to attend/meet;
        your attendance; gwysio; hysbysiad; all members of the; to all members/councillors; to members/councillors of
        """,
    # the text around an agenda
    "arrangements": """
        information for members; right to attend; assembly point; evacuation procedure/procedures;
        public are/is welcome/invited/entitled/able/encouraged/reminded; public and press are/may;
        press and public are/may; public may/wishing/can; welcome to attend; fire alarm; mobile phones/telephones;
        meeting id; passcode; quorum; live streamed; be recorded/filmed/webcast; to be present;
        ^ despatched/membership/members/aelodaeth $; ask for; proper officer; clerk to the;
        date of issue/despatch/dispatch/publication; clerk $; chief executive $; for further information;
        three clear days; please contact; please note; wish/wishes to speak; register to speak; open to the public;
        further enquiries; contact for; contact officer :; ^ co-opted/substitute/substitutes/deputies
        """,
    "page references": """
        pages/page/tudalennau/pp/p # -; pages/tudalennau #; to follow; attached $; verbal report/update; enclosed $
        """,
    "when and where": """
        ^ time/amser/venue/lleoliad/place/location/where/when $; ^ time/venue/place/location/where/when :;
        ^ date and time; time/venue/place/location :; date :
        """,
    "agenda verbs": """
        ^ to receive/consider/approve/note/confirm/agree/discuss/elect/appoint/sign/review/adopt/resolve/decide
        /accept/record/authorise/hear/determine/ratify/report/identify/answer/ask/take/make/set/fix/declare/deal
        /give/welcome; ^ i dderbyn/ystyried/gadarnhau; ^ consider/approval/consideration/confirmation
        """,
    # the text of minutes
    "present": """
        ^ present; ^ p r e s e n t; ^ attending/sederunt/presennol/attendance/attendees/attended; ^ in attendance;
        present :; in the chair; ^ members/councillors/cllrs/also/those/committee/council present; were/was present;
        present were; ^ regrets/participants; ^ staff present; ^ members/also/others in attendance;
        in attendance :; chairman/chair/convenor/convener in
        """,
    "members listed": "^ members/councillors/aelodau/membership :; ^ members of the committee/council/panel/board :",
    "apologies": "apologies; apology; ymddiheuriadau",
    "apologies recorded": """
        apologies were/received/from/given/had/have/of/had/accepted/noted; ^ apologies :;
        for absence were/was/had/from/received; absence received; apologies for absence :;
        sent/gave/tendered apologies; sent their/his/her; no apologies; apology was
        """,
    "decided": """
        resolved/agreed/noted/approved that/to/unanimously; it was resolved/agreed/noted/decided/proposed/reported;
        resolved $; ^ resolved/agreed/approved/noted/penderfynwyd/cytunwyd;
        was/were agreed/approved/noted/accepted/adopted/carried/resolved/received/elected/appointed; unanimously;
        council/committee/members/councillors agreed/noted/resolved/approved/considered/discussed/felt; carried;
        all agreed; all in favour; nem con; cytunwyd i/bod/yn; penderfynwyd i/bod/yn; yn unfrydol
        """,
    "moved": """
        proposed/proposer/seconded/seconder/moved by; proposed and seconded; proposed/seconded/moved/prop/sec :;
        seconded; proposed cllr/councillor; on the proposal/motion; motion by; ^ moved cr/councillor;
        ^ mover/seconder :; cynigiwyd; eiliwyd; duly
        """,
    "narrative": """
        reported/advised/informed/explained/stated/thanked/welcomed/raised/expressed/commented/queried/suggested
        /mentioned/asked/updated/confirmed/opened/volunteered/declared/agreed/said/noted/felt/responded/attended;
        pointed out; gave an; gave a; dywedodd; adroddodd; croesawodd; diolchodd; derbyniwyd
        """,
    "closed": """
        meeting closed/ended/concluded/finished/rose/adjourned; meeting was/then closed/declared/ended/concluded;
        closed the meeting; declared closed; business was/being; no further/other business; the meeting closed;
        called to order; meeting to order; closed at; ended at; concluded at; i ben; closure of/at; meeting closed
        """,
    "signed": """
        ^ signed; ^ chairman/chair/chairperson . .; true/correct/accurate record; true and correct/accurate;
        ^ chairman/chair $
        """,
    "next meeting": "next meeting; date of next; cyfarfod nesaf; next council/parish meeting; dates of future/next",
    "interests": "declaration/declarations of/by; interests/interest in; pecuniary; of interest/interests; datgan",
    "standing items": """
        matters arising; any other business/competent; aocb; aob;
        public participation/forum/session/questions/question; correspondence; previous/last minutes/meeting;
        police report; planning applications; minutes of the previous/last
        """,
    # the parts of reports
    "report title": """
        ^ joint/public/officer/staff/open/written/annual/monthly/committee/cabinet report; report $; ^ adroddiad;
        report to the/cabinet/council/committee/planning/executive/parish; ^ report
        """,
    "member report": """
        councillor's/councillors/councillor/cllr/ward/clerk's/clerks/clerk/mayor's/chairman's/chair's/police/warden
        /warden's/member's/division report/update; report for/to parish; my report; i have/attended/am/reported/will;
        newsletter/bulletin
        """,
    "recommends": """
        is/are asked/recommended/requested to; recommended that/to/for; it is recommended;
        recommend approval/refusal/that; be minded to
        """,
    "report parts": """
        ^ conclusion/conclusions/options/consultation/cefndir $; purpose of; reasons for; key considerations;
        implications
        """,
    "application": """
        applicant; proposed development; planning permission/policy/policies; conservation area;
        reasons for refusal; application site; grant permission; subject to conditions; development control/plan;
        neighbours consulted; floorspace; listed building
        """,
    "individual decision": """
        decision/decisions taken/made by;
        delegated/officer/executive/individual/member decision/decisions/powers/authority;
        decision maker/taker/made/taken/record; record of; call in; options considered/rejected; alternative options;
        portfolio holder
        """,
    "accounts": """
        receipts; income; expenditure; payments; payment; balance; balances; bank; budget; precept; total; totals;
        net; revenue; reserves; vat; invoice; payee; actual; variance; forecast; cheque; bacs; year ended; accounts
        """,
    # plans, forms, letters, and papers by outsiders
    "plan title": """
        work/forward/working/business/committee plan/programme; business/work planner; workplan; forward work;
        notice/schedule/list/register of key/forthcoming/executive/decisions; forthcoming key/decisions;
        programme of meetings/work; plan of key/forthcoming; calendar of; blaenraglen; future items; expected to be;
        intends to; to be taken/made; decision due; lead officer
        """,
    "motion form": """
        ^ proposed/proposer/seconded/seconder :/by; notice of motion; amendment form/number/no;
        this council notes/believes/resolves/calls; ^ motion
        """,
    "covering letter": """
        ^ enclosed/attached are/is/please; please find; supplementary agenda/pack/papers/paper; now available;
        now able; unavailable when; marked to; additional papers; further to the; when the agenda
        """,
    "letter": """
        ^ dear; yours sincerely/faithfully/truly; kind/best/warm regards; ^ our/your ref; i am writing;
        we are writing; sir or; thank you
        """,
    "outside author": """
        press release; notes to editors; immediate release; media enquiries; ^ ends $;
        we/i object/urge/demand/believe/submit/respond/support/strongly/ask; objection; objections; objectors;
        consultation response; response to; campaign; petition; brochure; developer; developers; viability; evidence
        """,
    "first person": "we; our; us; i; my; me",
    "second person": "you; your",
    "appendix title": """
        ^ appendix/annex/annexe/atodiad/enclosure/attachment; ^ schedule #; ^ the schedule; - annex/appendix
        """,
    "policy title": """
        terms of reference; strategy $; policy $; ^ standing orders; code of conduct; guidance; handbook
        """,
    "figures": "£ #; # %; #",
}
"""The phrases of each cue, separated by semicolons."""

_CUE_OF_LABEL: dict[Label | None, str] = {
    "recommendations": "recommends",
    "purpose": "report parts",
    "summary": "report parts",
    "introduction": "report parts",
    "wards": "report parts",
    "key_decision": "report parts",
    "classification": "report parts",
    "background_papers": "report parts",
    "case part": "application",
    "site": "application",
    "proposal": "application",
    "application detail": "application",
}


def _phrases(text: str) -> Iterator[tuple[str, ...]]:
    """Expand the alternatives in a cue's phrases."""
    for phrase in text.split(";"):
        words = " ".join(phrase.split()).replace(" /", "/").split()
        if words:
            yield from product(*(word.split("/") for word in words))


@cache
def _trie() -> Trie:
    trie: Trie = {}
    for cue, text in CUES.items():
        for phrase in _phrases(text):
            node = trie
            for word in phrase:
                node = node.setdefault(word, {})
            node.setdefault("", {})[cue] = {}
    return trie


@cache
def _keywords(cue: str) -> tuple[str, ...]:
    """A part of each phrase of a cue that a text must contain: its longest word, or a spaced-out word."""
    phrases = ([word for word in phrase if word not in "^$#"] for phrase in _phrases(CUES[cue]))
    words = {
        " ".join(phrase) if len(phrase) == len("".join(phrase)) > 2 else max(phrase, key=len, default="")
        for phrase in phrases
    }
    return tuple({word.partition("'")[0] for word in words})


@lru_cache(maxsize=4096)  # several tests read the top of each page
def cues_in(text: str) -> tuple[str, ...]:
    """The cues in the text of a block, once for each word at which one of their phrases starts."""
    words = [word or "#" for word in _WORDS.findall(text.lower().replace("’", "'"))]
    start = 0
    while start < len(words) and (words[start] in _LABEL_TOKENS or _is_list_letter(words, start)):
        start += 1
    words = ["^", *words[start:], "$", "$"]  # no phrase continues after the first "$"
    trie = _trie()
    found: list[str] = []
    for index in [index for index, word in enumerate(words) if word in trie]:
        node: Trie | None = trie[words[index]]
        cues: Trie = {}
        while node is not None:
            if "" in node:
                cues |= node[""]
            index += 1
            node = node.get(words[index])
        found += cues
    return tuple(found)


def kind_cues(text: str) -> tuple[str, ...]:
    """The cues of the phrases in a block, and that of the label or heading of a report that it starts with."""
    cues = cues_in(text)
    cue = _CUE_OF_LABEL.get(specific_label(text))
    return cues if cue is None or cue in cues else (*cues, cue)


def has_cue(text: str, cue: str) -> bool:
    """Whether a text has a phrase of a cue."""
    return contains_any(text.lower(), _keywords(cue)) and cue in cues_in(text)


def _is_list_letter(words: Sequence[str], index: int) -> bool:
    """Whether a word is the letter of a list item, "(a)", and not the first letter of a spaced-out heading."""
    return len(words[index]) == 1 and words[index] != "i" and len("".join(words[index + 1 : index + 2])) > 1
