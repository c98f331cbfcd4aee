"""Common first names, and their short forms. Those suggest that two names are one person's, but never prove it."""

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
    aaron abdul adam adrian aidan alan alasdair alastair albert alec aled alexander alfred alistair alun andrew andy
    angus anthony antony arthur barnaby barry ben benjamin bernard bill bob brian bruce bryan callum cameron carl cedric
    charles chas christopher clifford clive colin conor craig cyril dafydd damian dan daniel darren dave david declan
    denis dennis derek desmond dick dominic don donald doug douglas duncan dylan ed edmund edward edwin emrys eric
    ernest euan ewan felix fergus finlay francis frank fred frederick gareth gary gavin geoff geoffrey george gerald
    gerard gethin giles glyn godfrey gordon graeme graham greg gregory guy hamish harold harry henry hugh hugo huw iain
    ian ieuan imran ivan ivor jack jacob jake james jason jasper jeff jeffrey jeremy jerome jim jimmy joe joel john
    johnny jon jonathan joseph joshua julian justin keith ken kenneth kenny kevin kieran larry laurence lawrence len leo
    leonard liam lionel luke magnus malcolm marcus mark martin matt matthew maurice max michael mick mike mohammed
    muhammad nathan neal ned neil nicholas nick nigel norman oliver paddy patrick paul pete peter phil philip piers
    quentin ralph ray raymond reginald rhodri rhys richard rick rob robert rod rodney roger ron ronald rory roy rupert
    ryan samuel sean sebastian shaun simon stephen steve steven stewart stuart tariq ted terence thomas tim timothy toby
    tom tommy tony trevor tristan victor vincent walter wayne wilfred william
    """.split()
)
_WOMENS: Final = frozenset(
    """
    abigail aisha alexandra alice alison amanda amy angela angie ann anna annabel anne annette annie audrey babs barbara
    becky belinda beryl beth bethan betty brenda bridget bronwen camilla carole caroline carolyn carys catherine cathy
    cecilia celia cerys charlotte cheryl chrissie christina christine claire clare colette cynthia daphne dawn debbie
    deborah debra deirdre denise diana diane donna doreen dorothy dot eileen eirlys elaine eleanor elin elizabeth ellen
    ellie elspeth emily emma esther eve fatima fay felicity fiona frances freya gail gemma georgina geraldine gill
    gillian gina glenda glenys gloria grace gwen hannah harriet hazel heather helen holly imogen irene iris isabel
    isobel jacqueline jacqui jane janet janice jayne jennie jennifer jenny jessica jill joan joanna joanne josephine joy
    joyce judith judy julia julie june karen kate katharine katherine kathleen kathryn kathy katie kirsty laura libby
    lilian linda lisa liz lizzie lorna lorraine louise lucy lydia lynda lynne madeleine maggie mandy margaret maria
    marie marilyn marion marjorie martha mary maureen meg megan melanie melissa michelle miranda miriam moira molly
    monica morag muriel nadia nancy naomi natalie natasha nikki nina norma olivia pam pamela patricia paula pauline
    peggy penelope penny philippa pippa priya rachel rebecca rhian rita rosalind rose rosemary rosie rowena ruth sally
    samantha sandra sara sarah sharon sheila shirley sian sonia sophie stella stephanie sue susan susie suzanne sylvia
    tanya teresa tessa theresa tina tricia trish ursula valerie vanessa verity veronica vicki vicky victoria virginia
    wendy yvonne zoe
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
