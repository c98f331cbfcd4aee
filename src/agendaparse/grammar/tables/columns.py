"""The roles of the columns of a performance table, from their headers."""

import re
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.periods import is_only_period, is_period
from agendaparse.grammar.text import fold, words_in
from agendaparse.grammar.vocabulary import WordList, cached

ColumnRole = Literal[
    "ref", "group", "title", "status", "previous_status", "direction", "due", "lead", "partners", "target", "actual",
    "tolerance", "previous", "commentary", "period", "other",
]  # fmt: skip
"""What a column is for. A "period" column is headed only by a quarter, month or year; an "other" column is a known
one that has no field, such as a benchmark or the unit."""

ADDED_HEADERS: WordList[ColumnRole] = WordList("rag_columns")
"""The headers that a profile adds."""


HEADERS: dict[ColumnRole, tuple[str, ...]] = {
    "ref": (
        "item", "#", "pi", "rhif", "cyf", "cyfeirnod", "sn", "nr", "ni", "row", "kpi #",
    ),
    "title": (
        "scheme", "scheme name", "description", "title", "name", "initiative", "commitment", "commitments",
        "activity", "activities", "key activity", "key activities", "how will we do it", "success criteria",
        "output", "outputs", "detail", "details", "camau", "gweithredu", "mesur", "dangosydd", "disgrifiad",
        "work stream", "workstream", "risk description", "risk title", "issue", "programme", "audit", "audit title",
        "target/action", "pledge", "promise", "step", "steps", "key steps", "short name", "metric", "metrics", "saving",
        "proposal", "option", "options", "contract", "finding", "definition", "intervention",
    ),
    "group": (
        "priorities", "themes", "objectives", "outcomes", "goals", "directorate", "service", "service area",
        "department", "category", "section", "area", "portfolio", "workstrand", "ambition", "challenge",
        "blaenoriaeth", "amcan", "thema", "division", "team", "area of focus", "focus area", "pillar", "mission",
        "dept", "business unit", "strand", "topic", "subject", "cabinet portfolio",
    ),
    "status": (
        "bragrating", "on target", "on track", "r/a/g", "r a g",
        "icon", "target met", "target achieved", "current", "overall", "status update rag", "cag", "cog",
        "how are we doing", "how are we performing", "how did we do", "are we on track", "are we on target",
        "will we meet the target", "deliverability", "confidence", "ryg", "ragb", "rag+", "alert", "flag", "health",
        "how it is going", "how is it going", "on schedule", "on course", "on plan", "met", "signal", "colour code",
    ),
    "direction": (
        "direction", "change", "travel", "movement", "d o t", "tuedd", "cyfeiriad teithio", "cyfeiriad",
        "on previous quarter", "improvement", "improving?", "progress against last quarter", "performance direction",
        "dir of travel", "better or worse", "better/worse",
    ),
    "due": (
        "due", "when", "target completion", "date due", "milestone date", "date for completion", "timeline",
        "planned date", "expected completion", "date to be completed", "due by", "by", "date", "timing",
        "completion", "complete by", "date for implementation", "to be completed by", "agreed date", "original date",
        "dyddiad", "erbyn pryd", "amserlen", "dyddiad cwblhau", "review date", "revised date", "forecast date",
        "eta",
    ),
    "lead": (
        "leads", "who", "officer", "officers", "sro", "sponsor", "lead partner", "assigned to", "managed by",
        "head of service", "director", "project manager", "led by", "arweinydd", "swyddog arweiniol",
        "swyddog cyfrifol", "cyfrifoldeb", "pwy", "manager", "by who", "assignee", "accountability",
    ),
    "partners": (
        "support", "supporting officers", "other agencies", "contributors", "supporting agencies", "partnership",
        "working with", "who else", "partneriaid", "other lead officers", "support officer", "other leads",
        "support from",
    ),
    "target": (
        "targed", "tgt", "what we aimed for",
    ),
    "actual": (
        "latest", "value", "ytd", "current position", "this quarter", "this period", "this month", "this year",
        "current quarter", "current period", "achieved", "cumulative", "perfformiad", "gwirioneddol",
        "latest quarter", "latest period", "reported value", "current figure", "last value", "latest position",
        "now", "canlyniad",
    ),
    "previous": (
        "previous", "previous actual", "last report", "blaenorol", "previous figure", "previous data",
        "previous position", "last reported",
    ),
    "commentary": (
        "updates", "summary", "remarks", "explanation", "action taken", "actions taken", "achievements", "highlights",
        "sylwadau", "cynnydd", "what have we done", "what we have done", "what did we do", "supporting information",
        "additional information", "reason", "explanation of variance", "analysis", "outcome/progress", "sylwebaeth",
        "diweddariad", "next milestones", "next milestone", "upcoming milestones", "key achievements", "headline",
        "headlines", "rationale", "progress against action", "progress on action", "response", "where are we now",
        "where we are now", "how far have we got", "current situation", "what has happened", "what has been done",
        "what have we achieved", "what we have achieved", "latest news", "reason and action", "reasons and actions",
        "explanation and action", "reason for variance and action", "corrective action", "remedial action",
        "action being taken", "actions being taken", "next steps",
    ),
}  # fmt: skip
"""Exact headers in lower case, by role; those that `_PATTERNS` match are left out."""

POLARITY_HEADER = (
    r"\bpolarity\b|^(?:preferred|desired|good|target|required|intended|ideal) (?:direction|trend|dot)\b"
    r"|^direction (?:of|for) (?:improvement|good|success)|^improvement direction"
)
"""A pattern for the headers that resemble a trend or a target, but say which way is good."""

# If no header matches exactly, the first role that has a matching pattern decides.
_PATTERNS: tuple[tuple[ColumnRole, tuple[str, ...]], ...] = (
    ("previous_status", (
        r"\b(?:previous|prior|last|past)\b.*\b(?:b?rag|status|rating)\b",  # Last quarter RAG
        r"\b(?:b?rag|status|rating)\b.*\b(?:previous|prior|last (?:quarter|period|month|year|report|q))\b",  # RAG prior
    )),
    ("other", (
        POLARITY_HEADER,
        r"\b(?:bigger|higher|high|smaller|lower) is\b",  # Bigger is better
        r"^target (?:risk )?(?:[li]|likelihood|impact)$",  # Target likelihood
    )),
    ("status", (
        r"^(?:b?rag|(?:b?rag )?(?:status|rating)) ?(?:and|&|/) ?(?:direction|trend|dot)\b",  # RAG and trend
    )),
    ("direction", (
        r"\bdirection of|\btrend\b|\btrajectory\b|\bdot\b",  # Direction of travel
        r"^(?:change|movement) (?:since|from|on)\b",  # Change since June
    )),
    ("due", (
        r"\b(?:due|target|completion|end|delivery|deadline|implementation|finish) date\b",  # Target date
        r"\bby when\b|\btime ?scales?\b|\btime ?frame\b|\bdeadline\b",  # Timescale
        r"^(?!number|no\b|amount|total).*\bdue (?:by|on|for)\b",  # Due for completion
        r"\b(?:completion|delivery|implementation|action|when) (?:due|expected)$",  # Action due
        r"^(?:completion|to be (?:achieved|finished)|required) by$",
        r"^(?:planned|expected|estimated|anticipated|forecast|revised|target) (?:completion|finish|end)$",
    )),
    ("status", (
        r"\b(?:b?rag|rating|score|level)\b.*\b(?:before|after|pre|post|with|without)[ -](?:mitigation|control)",
        r"\b(?:mitigat|control)\w* (?:risk )?(?:b?rag|rating|score|level)\b",  # Post-mitigation RAG
        r"(?:\b(?:and|with) |[&/] ?)b?rag(?: rating| status)?$",  # Progress update and RAG
    )),
    ("commentary", (
        r"\bmitigat|\bcontrols?\b",  # Existing controls
        r"^evidence\b|\bcomment|\bnarrative\b|\bupdate\b|\bnotes?\b",  # Latest note
        r"\bprogress\b.*\b(?:update|report|to|made|since)\b",  # Progress to date
    )),
    ("target", (
        r"^target risk$|^target (?:risk )?(?:score|rating|level|rag)\b",  # Target risk score
    )),
    ("other", (
        r"^(?:good (?:performance|is|to be)|what is good|aim to)",  # Good is
        r"^(?:high|low)\w* ?(?:or|/) ?(?:high|low)",  # High or low
        r"\bbenchmark|\bcomparator|\bquartile|\bneighbours?\b",  # Nearest neighbours
        r"\b(?:london|national|england|regional|scottish|welsh) (?:av|mean|median|result|value|perf|rank)",
        r"\b(?:frequency|units?(?: of measure\w*)?|source|appetite)$",  # Unit of measure
        r"\b(?:measure|indicator|k?pi|risk|action|target) type$|^type of\b",  # Risk type
        r"^(?:% )?(?:variance|variation|difference|gap|distance) (?:from|to|against)\b(?!.*\brag)",  # Gap to target
        # Consequences, but not "Risk and consequences"
        r"\b(?:causes?|consequences?|triggers?|effects?)$(?<!\b(?:risk|description)\b.*\band\b.*|,.*)",
    )),
    ("tolerance", (
        r"^(?!target ?[/&a])(?:[\w/]+ ){0,3}(?:floor|tolerance|threshold|intervention level)(?: \S+)?$",  # Q2 floor
    )),
    ("group", (
        r"\b(?:risk|action|project|saving)s? (?:category|area|theme|group)$",  # Risk category
    )),
    ("status", (
        r"\bb?ragb?\b|\br/a/g\b|\bstatus\b|\btraffic light|\brating\b|\bstatws\b|\bdelivery confidence\b",  # Q2 RAG
        r"^red\W+amber\W+green$",  # Red/Amber/Green
        r"^(?:residual|inherent|current|original|initial) (?:risk )?(?:total|[li] ?x ?[li])$",  # Residual L x I
        r"\bscore$|\brisk level\b|\b(?:residual|net|inherent|gross|current) (?:risk|level)$",  # Residual risk
    )),
    ("ref", (
        # Action no, but not "Target number"
        r"^(?:(?!target|actual|total|current)\w+ ){0,2}(?:ref|reference|code|id|no|number)(?: (?:no|number))?$",
    )),
    ("partners", (
        r"\bpartners?\b|\bsupported by\b|\bstakeholders?\b",  # Key partners
    )),
    ("lead", (
        r"\blead\b|^who will (?:do|lead)\b|\bowner\b|\bresponsib|\baccountable\b|\bby whom\b",  # Risk owner
    )),
    ("previous", (
        r"\b(?:previous|prior|last) (?:quarter|year|period|month|outturn|result|value|performance)\b",  # Last year
    )),
    ("target", (
        r"\btargets?\b",  # Annual target
    )),
    ("actual", (
        r"\bactual\b|\boutturn\b|\bresults?\b|\bvalue$",  # Q2 actual
        r"\blatest (?:result|value|performance|data|figure)\b|\byear to date\b|\bytd\b",  # Latest data
        r"\bcurrent performance\b|\bperformance\b(?!.*\b(?:measure|indicator))",  # not "Performance measure"
    )),
    ("title", (
        r"^(?:\w+ ){0,2}risks?(?: identified)?$",  # Strategic risk
        r"\b(?:actions?|measures?|indicators?|kpis?|pis?|metrics?)\b",  # Performance indicator
        r"\b(?:milestones?|deliverables?|tasks?|projects?|recommendations?)\b",  # Key milestones
        r"\b(?:description|title|name|proposals?|commitments?)$|^description of\b",  # Savings proposal
        r"^what\b|\bwe (?:will|need|said|plan)\b",  # What we will do
    )),
    ("group", (
        r"\b(?:priority|theme|objective|outcome|aim|goal)\b",  # Corporate priority
    )),
    ("commentary", (
        r"\bprogress\b|\bposition\b|\bevidence\b",  # Position in June
    )),
)  # fmt: skip
_KEYWORDS = tuple((role, regex.compile("|".join(patterns))) for role, patterns in _PATTERNS)

_TICK = regex.compile(r"[✓✔√☑✗✘☒●•⬤■◼▪◆★*]+|[xXyY]|yes|ü|\uf0fc|\uf0b7|\uf06c", regex.IGNORECASE)
HEADER_BRACKETS = regex.compile(r"\([^()]*\)")
_LETTERS = regex.compile(r"\p{L}+")
_RAG = regex.compile(r"\b(?:b?ragb?|r/a/g|red\W+amber\W+green|traffic light)", regex.IGNORECASE)
_INDICATOR = regex.compile(r"\b(?:indicator|K?PI)s?\b", regex.IGNORECASE)
_RAG_ASIDE = regex.compile(r"\(\s*(?:b?rag|r/a/g|red\W+amber\W+green)(?: status| rating| rated)?\s*\)")
_SYNONYMS: dict[str, ColumnRole] = {fold(word): role for role, words in HEADERS.items() for word in words}
_COMMON = frozenset(word for header in _SYNONYMS for word in words_in(header)) | frozenset(
    """a accountable action agency agreed aim ambr an and annual arrow arrows body brag business change coch code
    comment commentary comments contextual core corporate council deadline deliver deliverable deliverables delivery
    dot dots end estimated evidence exception finish for form frame full goal going gwyrdd id in indicator
    indicators involved is key kpi kpis level light lights line list local long made main management measure
    measures member monthly narrative need no note notes number objective of operational or organisation
    organisations our outturn owner partners person plan principal prior priority profiled project projects proposed
    quarterly rate rating rec recommendation recommendations ref reference required responsibility responsible
    result results risks said same scale senior short since so specific stakeholders statement statws strategic
    strategy sub success summary supported table targets task tasks team term the theme time timeframe timescale
    timescales to top traffic trajectory trend unique whom would yearly
    cause causes consequence consequences control controls existing further gross impact inherent likelihood
    mitigating mitigation mitigations net residual score""".split()
)
"""Words that occur in headers, whatever the subject of the table."""
HEADER_SPACES = re.compile(r"[\s.:*?]+")


def header_words(header: str) -> str:
    """A header in lower case and without punctuation: "Ref. No:" gives "ref no"."""
    return _single_spaced(fold(header))


def without_brackets(words: str) -> str:
    """The `header_words` that are outside brackets: "target (days)" gives "target"."""
    return _single_spaced(HEADER_BRACKETS.sub(" ", words))


def _single_spaced(words: str) -> str:
    return HEADER_SPACES.sub(" ", words).strip(" -–/|")


@cached(maxsize=2048)
def column_role(header: str) -> ColumnRole | None:
    """The role of a column according to its header, or None.

    Args:
        header: The header's text, levels joined: "By When", "RAG rating Latest", "Quarter 2 1st July - 30th Sept".
    """
    words = header_words(header).replace("qtr", "quarter")
    if not words:
        return None
    if (added := ADDED_HEADERS.get(header.strip(" :.?"))) is not None:
        return added
    if words in _SYNONYMS:
        return _SYNONYMS[words]
    if _RAG_ASIDE.search(words):
        return "status"
    unbracketed = without_brackets(words)
    if unbracketed in _SYNONYMS:
        return _SYNONYMS[unbracketed]
    if is_only_period(unbracketed or words):
        return "period"
    if any(map(str.isalpha, words)):
        for role, pattern in _KEYWORDS:
            if pattern.search(unbracketed or words):
                return role
    if len(words.split()) <= 12 and is_period(words):
        return "period"
    return None


@cached(maxsize=2048)
def is_known_header(header: str) -> bool:
    """Whether a header has a role and consists only of the usual header words."""
    return not names_subject(header) and column_role(header) not in (None, "period")


def names_rag(header: str) -> bool:
    """Whether a header says "RAG" or "traffic light", which only a status can be."""
    return _RAG.search(header) is not None


def names_indicators(header: str) -> bool:
    """Whether a header says that its rows are measured: "Performance indicator", "KPIs"."""
    return _INDICATOR.search(header) is not None


def names_status(header: str) -> bool:
    """Whether a header is that of a status or of progress: "RAG", "Progress to date"."""
    return column_role(header) == "status" or "progress" in header_words(header).split()


def is_tick(text: str) -> bool:
    """Whether a cell's text only marks it: a tick, a cross, a bullet, "X" or "Yes"."""
    return _TICK.fullmatch(text) is not None


def names_subject(header: str) -> bool:
    """Whether the header of the first column names what the table is about ("Public Health KPIs"), or only its kind."""
    words = _LETTERS.findall(fold(HEADER_BRACKETS.sub(" ", header)))
    return not _COMMON.issuperset(words) and not ADDED_HEADERS.is_added(header.strip(" :.?"))
