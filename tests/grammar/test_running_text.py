"""Whether the words show that a line continues the one above. " / " is the break in question, and " // " another."""

import pytest

from agendaparse.grammar.running_text import runs_on

RUN_ON = {
    "open bracket": "Harbour Plan (Deferred From / The Last Meeting)",
    "lower case": "Resolved: That the rents be frozen / for a year",
    "lower case and a full stop": "Voting record: 3 for, 0 against, 0 / abstentions.",
    "short lead-in": "The Lead Member for / Roads recommends that Cabinet:",
    "label": "Recommendation to the Harbour and Coast Advisory / Committee: That it be noted.",
    "second initial": "Councillors L Ash and H / A Elm declared an interest.",
    "sum": "That a grant be made not exceeding / £25,000.",
    "sum without a full stop": "That a grant be made not exceeding / £25,000",
    "date without a full stop": "That the rents be frozen until / 1 April 2031",
    "verb without a full stop": "Resolved: That the Community Safety / Strategy be adopted",
    "name": "Resolved: That the Community Safety / Strategy be adopted.",
    "full stop on a later line": "That the work be given to Acme / Marine Engineering and Dredging // Services.",
    "later line after a pause": "That the work be given to Acme / Marine Engineering, as urged by // Cllr Ash.",
    "after a company": "That the work be given to Acme Ltd. / for a year.",
    "after an initial": "RESOLVED to accept the quotation from J. / Smith.",
    "after a comma": "The meeting will be held in Room 2, / The Old Town Hall.",
    "title after that": "It was proposed and agreed that / Cllr Ash be appointed.",
    "after a preposition": "It was agreed to put a bench near / Harnwell.",
    "month": "The office will close from early / December.",
    "post before its infinitive": "That authority be delegated to the Head of Legal / Services to sign.",
    "subject of a clause": "It was agreed that the Football / Club should pay.",
    "subject of a summons": "A meeting of the Housing and Health / Committee will be held today.",
    "number of a minute": "Cllr Elm declared an interest in Minute / 12 Garage Rents.",
    "number after a link": "That the hedge be cut back at / 14 Orchard Way",
    "house number": "The meeting will be held in the Town Hall, / 14 Mill Street.",
    "date": "That the rents be frozen before / 1 April 2031.",
    "count": "It was resolved to buy another / 12 benches.",
    "surname in a list": "Cllrs Ash, Perry / Cole, Elm and Oak",
    "surname after an initial": "Cllrs Ash, B. / Elm and Oak",
    "last surname": "Present: Ann Ash and Bella / Elm",
    "last surname after an initial": "Present: A Ash and B / Elm",
    "comma in a list": "Cllrs Ash, Elm, / Oak and Yew",
    "role in a list": "Cllrs Ash, Elm / [Vice Chair], Oak",
    "office in a list": "Cllr Ash, County / Cllr Elm",
}
SEPARATE = {
    "full stop": "Cllrs Ash, Elm and Oak. / and Yew",
    "short line": "It was agreed / Harbour Board.",
    "short heading": "Payments in / I have checked them all.",
    "heading": "Review of the Housing Allocations / Harbour Board.",
    "list in lower case": "Works at the harbour this year / new ladders",
    "point": "Resolved: That the council agree to / (a) sell the pier.",
    "next clause": "That the rents be frozen; and / the pier be sold.",
    "colon": "It was resolved as follows: / the pier be sold.",
    "sentence after an initial": "It was resolved to choose option B. / The Clerk left.",
    "amounts": "Grass was cut in June for £450 / Hall Hire 25.00.",
    "cells": "The payments were made to the / Acme\t45.00",
    "no full stop": "The bench has been repaired by Acme / Mill Lane bin still full",
    "note before the full stop": "That the bench be repaired / Mill Lane bin and other repairs // Residents want more.",
    "sentence before the full stop": "That the bench be repaired / Mill Lane and Quay Road Bins // The Clerk left.",
    "short line before the full stop": "That the following be appointed / Ann Ash // Bella Elm.",
    "field": "That the rents be frozen for a year, / Wards affected: All.",
    "new sentence": "That the matter be referred to Highways / The Clerk agrees.",
    "own verb": "That the matter be referred to Highways / Two quotes were sought.",
    "note": "It was agreed to buy a new bench / Potholes getting worse.",
    "task": "That the matter be referred to Highways / Clerk to write.",
    "task of a named person": "Action: Clerk to write to Highways / Bo Elm to inspect the gate.",
    "participle": "Minutes of the meeting of the Cabinet / Confirmed as a correct record.",
    "heading with an infinitive": "1. Grants to be paid in the coming year / Sailing Club, £50.",
    "heading after a closed list": "Present: Cllrs Ash, Elm and Oak / Grants and Loans",
    "signature": "You are summoned to the Town Hall / Ann Ash, Clerk to the Council.",
    "item": "There is nothing to report on / 3. Lifts.",
    "item after and": "That the rents be frozen and / 3 Lifts",
    "item without a stop": "That the rents be frozen for a year / 3 Lifts.",
    "item after a heading": "Report for members to comment on / 3 Lifts.",
    "count after a colon": "It was resolved to buy these: / 3 benches.",
    "vote": "That the quotation be accepted / 5 for, 2 against.",
    "counted subject": "There was a talk about the pier / 12 residents attended.",
    "diary": "These are the coming events / 1 April - Litter pick.",
    "places": "Harnwell, Ambry / Marlbeck, Quay",
    "label after a list": "Cllrs Ash, Elm, / Officers: Oak",
    "heading after a list": "Cllrs Ash, Elm, / Substitutes",
    "party after a list": "Cllrs Mary Fir and Box / Labour",
    "sentence after a list": "Cllrs Ash, Elm, / Residents were welcomed",
    "date after a list": "Cllrs Ash, Elm, / Friday, 24 May 2030",
    "post after a list": "Cllrs Ann Ash, Bella Elm / Clerk, Dora Yew",
    "title after a list": "Cllrs Ann Ash and Elm / Councillors",
    "surname after surnames": "Cllrs Ash and Elm / Oak",
    "one name to a line": "Cllr Ann Ash, / Cllr Bella Elm,",
    "office after a name": "In attendance: Tom Reed, Councillor / Una Fir, Clerk",
}


def judge(text):
    above, below = text.split(" / ")
    return runs_on([above], below.split(" // "))


@pytest.mark.parametrize("case", RUN_ON)
def test_words_that_run_on(case):
    assert judge(RUN_ON[case])


@pytest.mark.parametrize("case", SEPARATE)
def test_words_that_do_not(case):
    assert not judge(SEPARATE[case])
