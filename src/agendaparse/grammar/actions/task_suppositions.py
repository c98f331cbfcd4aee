"""Whether a task is a fact of this meeting, or is only supposed, proposed or quoted."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.task_forms import Form, FormKind

_HYPOTHESIS = regex.compile(  # before "would": "If the wall fell, | officers would prosecute"
    r"""(?: ^ | \bthat,?\s )
    (?: if | should | where | in\sthe\sevent | under\sth(?:e|is) | generally | normally | typically | usually ) \b""",
    regex.IX,
)
# Words after which a task is only an idea: "asked if", "suggested", "if the hall were", "proposed that". Not
# "the proposed path", or a question that has ended: "Asked what came next, the Clerk".
SUPPOSED = regex.compile(
    r"""\b (?: whether | (?:asked|enquired|wondered)\s(?:if|when|how) | suggest(?:ed|ion) | hoped? | hopeful | felt
             | asked \s what (?![^,]*,) | thought | assumed | expected | if \s (?:\w+\s){1,4} were
             | (?:propos(?:ed|al)|moved|recommend(?:ed|ation)) (?=:|\s(?:that|by)|,?\s(?:and\s)?seconded) )
    \b""",
    regex.IX,
)
_ENDS_SUPPOSITION = regex.compile(
    r"""\b (?: agreed | resolved | decided | carried | all\sin\sfavour | and(?!\s(?:seconded|that))
             | so | but | therefore ) \b
    | [;–—] | \s-\s""",
    regex.IX,
)
EARLIER_OR_QUOTED = regex.compile(
    r"""\b (?: had (?:,[^,]++,)? \s (?:been\s)? | previously\s ) (?:agreed|resolved|decided|said|stated) (?!\sto\s)
    | (?: ^ | \b(?:that|agreed|resolved)\s ) at \s (?:the|its|a) \s (?:last|previous) \s (?:\w+\s){0,2} meeting
    | \b at \s (?:its|their) \s meeting \s (?:on|in|of|held) \b [^;]* \b (?:asked|requested|agreed|resolved) \b
    | \b actions? \s from \s [^:]{1,40} :                        # "Outstanding action from May:"
    | “[^“”]*+$ | (?:^|\s)(?: "[^"]*+ | ‘[^‘’]*+ )$""",
    regex.IX,
)


def is_stated(before: str, form: Form) -> bool:
    """Whether a task was set at this meeting, and not only suggested or quoted, judging by the words before its owner.

    "The Clerk would write" is a task after "It was agreed that", but not after "It was hoped that".
    """
    if EARLIER_OR_QUOTED.search(before):
        return False
    if form.kind is FormKind.INFINITIVE and before.endswith(", "):
        return True  # a note of its own: "Cllr Ash felt it was unsafe, Clerk to report it"
    suppositions = list(SUPPOSED.finditer(before))
    if form.auxiliary == "would" and form.is_auxiliary_alone:
        suppositions += _HYPOTHESIS.finditer(before)
    return all(_ENDS_SUPPOSITION.search(before, supposed.end()) for supposed in suppositions)
