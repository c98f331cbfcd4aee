"""Whether a decision does what a motion proposes."""

import pytest

from agendaparse.grammar.debates.acts import does_the_same

LONG = "that the Clerk ask the county to mend the {} gate, fence, steps and rail beside the old chapel"


@pytest.mark.parametrize(
    ("motion", "decision"),
    [
        ("that the car park be sold", "to sell the car park"),
        ("that the fees be raised", "that the fees be increased from April"),
        ("that the Council buy a bench", "that a bench be purchased"),
        ("that the budget be adopted", "to approve the budget for 2030/31"),
        ("that the precept be set at £20,000", "to set a precept of £20,000"),
        ("that a grant of £200 be made to the choir", "to award the choir £200"),
        ("that the pier not be let", "not to let the pier"),
        ("that the minutes be approved", "that the minutes be signed as a correct record"),
        ("that the report be noted", "that the report be received and noted"),
        ("fod y cofnodion yn gywir", "Derbyn y cofnodion"),
        ("that the application not be approved", "that the application be refused"),
        ("that the pier be let and the shed be sold", "that the shed be sold"),
        ("that the pier be let", "that the pier be let and the shed be sold"),
        ("that the bins be emptied weekly", "to empty the bins weekly"),
        ("that the offer be declined", "not to accept the offer"),
        ("that Cllr Ash be elected Mayor", "that the Mayor for the year be Cllr Ash"),
        ("that Cllrs Ash and Elm inspect the pier", "that Councillors Ash and Elm inspect the pier"),
        ("that the rents stay the same", "that rents remain unchanged"),
        ("that the Council carry out a survey", "that a survey be carried out"),
        ("that the proposal to sell the pier be approved", "that the pier be sold"),
        ("that the application be approved", "that authority be delegated to the Director to grant permission"),
        # Each has words of its own, in different places
        ("that the minutes of the last meeting be approved", "that the minutes of the meeting on 3 April be confirmed"),
        ("that the policy be adopted with immediate effect", "that the Grievance Policy be adopted"),
        ("that the press and public be excluded", "that under Section 100A the public be excluded from the meeting"),
        # Another word for the act or the thing, or the act as a noun
        ("that the gate be mended", "to repair the gate"),
        ("that a working group be set up", "to establish a working party"),
        ("that the Clerk write to the police", "that a letter be sent to the police"),
        ("that the Council object to the plan", "that an objection to the plan be submitted"),
        ("that the quote from Ash Ltd be accepted", "to award the contract to Ash Ltd"),
        ("that the rents be frozen", "that there be no increase in the rents"),
        ("that the Council donate £50 to the choir", "that a donation of £50 be made to the choir"),
        ("that the oak be felled", "to cut down the oak"),
        ("that the Council get three quotes for the roof", "that the Clerk obtain three quotations for the roof"),
        ("that a new bench be bought", "to purchase a bench for the green"),
        ("that the item be put off", "to defer the item"),
        ("that a grant of £100 be given to the choir", "to pay £100 to the choir"),
        ("that the invoice from Ash Ltd be approved", "to pay Ash Ltd"),
        ("that the lowest quote be accepted", "to accept the cheapest quotation"),
        ("that the hall be booked for the fete", "to hire the hall for the fete"),
        ("that the policy be adopted", "that the policy take effect from 1 July"),
        ("that the Council support the plan", "to raise no objection to the plan"),
        ("that the pier be let", "unanimously"),
        ("that the pier be let", "that such a resolution be passed"),
        ("that the pier be let", "by 5 votes to 2 that the pier be leased"),
        # Set phrases
        ("that the minutes be accepted as a true record", "that the minutes be approved and signed by the Chair"),
        ("that the draft budget be approved", "to approve the 2030/31 budget"),
        # Reasons and conditions
        ("that it be refused on grounds of height", "that permission be refused because it is not in keeping"),
        ("that it be refused on the ground of noise", "that it be refused for this reason: It would be loud."),
        ("that it be approved as per the plans", "that permission be granted subject to no work on Sundays"),
        # One refers to the other
        ("that the recommendations be approved", "that the pier be let"),
        ("that the pier be let", "that the motion be agreed"),
        ("that the recommendations be adopted", "that the plans be noted"),
        ("that the recommendations to the Cabinet be approved", "that the pier be let"),
        ("that the recommendations to Council be approved", "that the pier be let"),
        ("that the pier be let", "accordingly"),
        ("that the pier be let", "to proceed"),
    ],
)
def test_the_same_act_in_other_words(motion, decision):
    assert does_the_same(motion, decision)


@pytest.mark.parametrize(
    ("motion", "decision"),
    [
        # Another act
        ("that the library close", "that the library stay open"),
        ("that the tree be felled", "that the tree be pruned"),
        ("that the policy be adopted", "that the policy be withdrawn"),
        ("that the Council supports the bypass", "that the Council opposes the bypass"),
        ("that the car park be sold", "that the car park be leased rather than sold"),
        ("that the car park be sold", "that a report on selling the car park be prepared"),
        ("that the car park be sold", "to consult on whether the car park be sold"),
        ("that the proposal to sell the car park be approved", "that the car park be retained"),
        ("that the scheme be approved", "that the scheme lapse"),
        ("that the car park now close", "that the car park open on Sundays"),
        ("that the minutes be approved", "to correct the minutes"),
        ("that the gate be repaired", "that the gate be replaced"),
        ("that the gate be repaired", "to obtain quotes for the repair of the gate"),
        ("that the fees be raised", "that the fees be frozen"),
        ("that the fees be raised", "that the fees be lowered"),
        ("that the bench be bought", "that the purchase of the bench be deferred"),
        ("that the Council object to the plan", "that a letter of support for the plan be sent"),
        ("that the contract be renewed", "that the contract be terminated"),
        ("that the pier be sold", "that the sale of the pier be cancelled"),
        ("that the pier be sold", "that an objection be sent to the sale of the pier"),
        ("that the Clerk write to the police", "that the Clerk write to the bus company"),
        ("that the old bench be sold", "that the new bench be sold"),
        ("that the hall be painted", "that the Clerk ask the cost of painting the hall"),
        ("that the hall be painted", "to request three quotes for painting the hall"),
        ("that a grant be given to the choir", "to pay the band"),
        ("that the hall be inspected", "to buy the hall"),
        ("that the Council object to the plan", "to raise no objection to the plan"),
        # A condition
        ("that the car park be sold", "that the car park be sold only if the county agrees"),
        ("that the car park be sold unless the county minds", "that the car park be sold"),
        # A denial
        ("that the pier be let", "that the pier not be let"),
        ("that a grant be made to the choir", "that no grant be made to the choir"),
        ("that no grant be made to the choir", "that a grant be made to the choir"),
        ("that the application be refused", "that the application not be refused"),
        ("that the application be refused", "to proceed"),
        ("to accept the objection", "not to accept the objection"),
        # Another thing
        ("that the sign be removed", "that the bench be removed"),
        ("that the pier be painted blue", "that the pier be painted green"),
        ("that the pier be let to Ash Ltd", "that the pier be let to Oak Ltd"),
        ("that the contract be awarded to Ash", "to award Oak the contract"),
        ("that the closure of the pool be approved", "to approve the pool's extension"),
        (LONG.format("north"), LONG.format("south")),
        ("that the budget be approved", "that the minutes be approved"),
        # A reference that adopts nothing
        ("that the pier be let", "that the motion be referred to Cabinet"),
        ("that the pier be let", "not to support the motion"),
        ("that the proposal be agreed", "that the proposal be referred to Cabinet"),
        ("that the recommendations be approved", "that no action be taken"),
        ("that the recommendations be approved", "that the sale be deferred"),
        ("that the report be withdrawn", "that the pier be let"),
    ],
)
def test_a_shared_subject_is_not_enough(motion, decision):
    assert not does_the_same(motion, decision)
