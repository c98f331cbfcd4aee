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
_MENS: Final = frozenset(
    """
    adam adrian alan alastair albert alec alexander andrew andy angus anthony antony arthur barry ben bernard bill bob
    brian bruce bryan carl charles chas christopher clive colin craig cyril dafydd dan daniel darren dave david denis
    dennis derek dick don donald doug duncan ed edward eric francis frank fred frederick gareth gary gavin geoff
    geoffrey george gerald gerard glyn gordon graeme graham greg harry henry hugh huw iain ian jack james jason jeff
    jeffrey jeremy jim jimmy joe john johnny jon jonathan joseph julian keith ken kenneth kenny kevin larry laurence
    lawrence len malcolm mark martin matt matthew michael mick mike mohammed muhammad neal ned neil nicholas nick nigel
    norman oliver paddy patrick paul pete peter phil philip ray raymond richard rick rob robert rod roger ron ronald roy
    sean shaun simon stephen steve steven stewart stuart ted terence thomas tim timothy tom tommy tony trevor victor
    william
    """.split()
)
_WOMENS: Final = frozenset(
    """
    alice alison amanda amy angela angie ann anna anne audrey babs barbara becky beryl beth betty brenda bridget carole
    caroline carolyn catherine cathy charlotte cheryl chrissie christine claire clare dawn debbie deborah debra denise
    diana diane donna doreen dorothy dot eileen elaine eleanor elizabeth ellie emily emma fiona frances gail gill
    gillian gwen hannah hazel heather helen irene jacqueline jacqui jane janet janice jennie jennifer jenny jill joan
    joanna joanne josephine joy joyce judith judy julia julie june karen kate katharine katherine kathleen kathryn kathy
    katie laura libby linda lisa liz lizzie lorna lorraine louise lucy lynda lynne maggie mandy margaret maria marie
    marilyn marion mary maureen meg melanie michelle nancy nikki norma pam pamela patricia paula pauline peggy penelope
    penny philippa pippa rachel rebecca rhian rita rose rosemary rosie ruth sally samantha sandra sara sarah sharon
    sheila shirley sian sophie stella sue susan susie suzanne sylvia teresa tina tricia trish valerie vanessa veronica
    vicki vicky victoria wendy yvonne zoe
    """.split()
)
_ANYBODYS: Final = frozenset(
    """
    alex andrea beverley bo carol chris cy di gwyn hilary jan jean jo kay kim lesley leslie lyn lynn marian pat robin
    sam tracey tracy val vic vivien
    """.split()
)
_FIRST_NAMES: Final = _ANYBODYS.union(_MENS, _WOMENS, *_FORMS)


def is_first_name(word: str) -> bool:
    """Whether a word in lower case is a common first name."""
    return word in _FIRST_NAMES


def usual_gender(word: str) -> str:
    """Return "m" or "f" for a first name in lower case that nearly always goes with "Mr" or with "Ms"; else nothing."""
    return "m" if word in _MENS else "f" if word in _WOMENS else ""


def are_forms_of_one_name(first: str, second: str) -> bool:
    """Whether two first names in lower case may be one: "dan" and "daniel", or "bob" and "robert"."""
    shorter, longer = sorted((first, second), key=len)
    if len(shorter) >= MIN_SHORT_FORM_LETTERS and longer.startswith(shorter):
        return True
    return any(first in forms and second in forms for forms in _FORMS)


def initials_of(name: str) -> set[str]:
    """The initials that a first name in lower case may have in another form: "b" and "r" for "bob"."""
    return {name[0], *(form[0] for forms in _FORMS if name in forms for form in forms)}
