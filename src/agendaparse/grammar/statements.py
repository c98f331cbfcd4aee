"""Tell a short sentence without a full stop from a heading or a name, by its main verb."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_starts import is_running_text

# A verb after one of these words is in a question or a subordinate clause: "Why the pier is shut".
_NO_MAIN_CLAUSE = r"(?i:what|why|how|when|where|whether|which|who|that|if|as|reasons?|is|are|does|do|has|have|will)"
# A subject and its main verb: "The pier is shut", "Gales delayed the work", but not "Why the pier is shut".
_STATEMENT = regex.compile(
    rf"""(?! \p{{Lu}}\p{{Ll}}{{2,}}[^su\W]s\ the\  )                       # not "Risks the Council must manage"
         (?: (?! {_NO_MAIN_CLAUSE}\  | To\  | [-–—] ) [^\s:(]++ \  ){{1,8}}?   # the subject
         (?<! \b(?:to|and|or|of|[Tt]he|an?)\  | \ (?:we|you|they)\  )      # not "Steps we have taken"
         (?: is | are | was | were | has | have | had | will | would | should | can | could | may | must
           | became | began | came | drew | fell | gave | grew | rose | took | went
           # Any other verb needs an object: "Fees reached £40", but not the heading "Options considered"
           | (?! across | plus | towards | versus | dated | ended | received | issued )
             (?: \p{{Ll}}{{3,}}ed (?=\ [£\d])
               | (?: \p{{Ll}}{{3,}}(?:ed|s) | kept | made ) (?=\ (?:an?|the|all|some)\ ) )
         ) \ \S
    """,
    regex.VERBOSE,
)
_REQUEST = regex.compile(r"(?:P|If [^,]++, p)lease \p{Ll}")  # "If the bell rings, please leave"


def is_statement(line: str) -> bool:
    """Return whether a line in sentence case is a request or has a main verb: "The works began in April"."""
    return is_running_text(line) and "?" not in line and bool(_STATEMENT.match(line) or _REQUEST.match(line))
