"""Short typed papers, each with a place for one passage."""

_MINUTES = """Harnwell District Council
Housing Committee
Minutes of the meeting held on 5 March 2030

{attendance}

1. Declarations of Interest

{declaration}

2. Garage Rents

The Head of Housing presented the report, and Members asked several questions about its cost.

{minute}

3. Lifts

Resolved: That a second lift be built at Mill House.

The meeting closed at 8.10pm.
"""
_AGENDA = """Harnwell District Council

{summons}

{members}

Agenda
1. Apologies
2. Minutes
{item}
4. Questions
5. Petitions
6. Budget
7. Grants
8. Work Plan
"""
_REPORT = """SAFER STREETS
Cabinet - 5 March 2030
Report of: Director of Place
Key Decision: No

{recommendation}

Reason for recommendation: To meet the duty.

Introduction

{paragraph}

Financial Implications

The cost can be met from the existing budget.

Legal Implications

There are none.
"""
_USUAL = {
    "attendance": "Present: Cllrs Ash, Elm and Oak",
    "declaration": "There were none.",
    "minute": "Resolved: That the rents be frozen.",
    "summons": "Housing Committee\n4 June 2030 at 7pm",
    "members": "Members: Cllrs Ash, Elm and Oak",
    "item": "3. Rents",
    "recommendation": "Recommendation: That the plan be adopted.",
    "paragraph": "The council must have a plan for safer streets, and must review it with the police every year.",
}


def paper_with(place, passage):
    """The paper that has this place, with the passage in it."""
    paper = next(paper for paper in (_MINUTES, _AGENDA, _REPORT) if f"{{{place}}}" in paper)
    return paper.format_map(_USUAL | {place: passage})
