"""The short forms of first names. They suggest that two names are one person's, but never prove it."""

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


def are_forms_of_one_name(first: str, second: str) -> bool:
    """Whether two first names in lower case may be one: "dan" and "daniel", or "bob" and "robert"."""
    shorter, longer = sorted((first, second), key=len)
    if len(shorter) >= MIN_SHORT_FORM_LETTERS and longer.startswith(shorter):
        return True
    return any(first in forms and second in forms for forms in _FORMS)
