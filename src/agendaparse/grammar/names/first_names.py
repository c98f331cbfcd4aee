"""Common first names, and their short forms. Those suggest that two names are one person's, but never prove it."""

from __future__ import annotations

from typing import Final

MIN_SHORT_FORM_LETTERS: Final = 2  # "Di" for "Diane"; one letter is an initial

# Each name with those of its usual forms that are not simply its first letters.
_FORMS: Final = tuple(
    frozenset(forms.split(":"))
    for forms in """
    alexander:alec:sandy amanda:mandy andrew:andy:drew angela:angie anthony:antony:tony barbara:babs
    catherine:katherine:katharine:kathryn:kathleen:cathy:kathy:kate:katie charles:charlie:chas christine:chrissie:tina
    christopher:kit daniel:danny david:dave:dai deborah:debra:debbie dorothy:dot edward:eddie:ted:ned eleanor:ellie
    elizabeth:liz:lizzie:beth:betty:libby francis:frank frederick:freddie geoffrey:jeffrey:geoff:jeff gerald:gerry:jerry
    gillian:gill:jill graham:graeme henry:harry ian:iain jacqueline:jackie:jacqui james:jim:jimmy:jamie
    jennifer:jenny:jennie john:jon:johnny:jack joseph:joe judith:judy kenneth:kenny laurence:lawrence:larry:laurie
    margaret:maggie:meg:peggy maureen:mo michael:mike:mick neil:neal nicholas:nick nicola:nicky:nikki
    patricia:trish:tricia patrick:paddy penelope:penny philippa:pippa rebecca:becky richard:dick:rick:ricky
    robert:bob:bobby:robbie ronald:ronnie rosemary:rosie sandra:sandy sean:shaun stephen:steven:steve stuart:stewart
    susan:suzanne:sue:susie terence:terry thomas:tom:tommy victoria:vicky:vicki william:bill:billy:willie
    """.split()
)
_FIRST_NAMES: Final = frozenset(
    """
    adam adrian alan alastair albert alex alice alison amy andrea angus ann anna anne arthur audrey barry ben bernard
    beryl beverley bo brenda brian bridget bruce bryan carl carol carole caroline carolyn charlotte cheryl chris claire
    clare clive colin craig cy cyril dafydd dan darren dawn debra denis denise dennis derek di diana diane don donald
    donna doreen doug duncan ed eileen elaine emily emma eric fiona frances fred gail gareth gary gavin george gerard
    glyn gordon greg gwen gwyn hannah hazel heather helen hilary hugh huw irene jan jane janet janice jason jean jeremy
    jo joan joanna joanne jonathan josephine joy joyce julia julian julie june karen kay keith ken kevin kim laura len
    lesley leslie linda lisa lorna lorraine louise lucy lyn lynda lynn lynne malcolm maria marian marie marilyn marion
    mark martin mary matt matthew melanie michelle mohammed muhammad nancy nigel norma norman oliver pam pamela pat paul
    paula pauline pete peter phil philip rachel ray raymond rhian rita rob robin rod roger ron rose roy ruth sally sam
    samantha sara sarah sharon sheila shirley sian simon sophie stella sylvia teresa tim timothy tracey tracy trevor val
    valerie vanessa veronica vic victor vivien wendy yvonne zoe
    """.split()
).union(*_FORMS)


def is_first_name(word: str) -> bool:
    """Whether a word in lower case is a common first name."""
    return word in _FIRST_NAMES


def are_forms_of_one_name(first: str, second: str) -> bool:
    """Whether two first names in lower case may be one: "dan" and "daniel", or "bob" and "robert"."""
    shorter, longer = sorted((first, second), key=len)
    if len(shorter) >= MIN_SHORT_FORM_LETTERS and longer.startswith(shorter):
        return True
    return any(first in forms and second in forms for forms in _FORMS)


def initials_of(name: str) -> set[str]:
    """The initials that a first name in lower case may have in another form: "b" and "r" for "bob"."""
    return {name[0], *(form[0] for forms in _FORMS if name in forms for form in forms)}
