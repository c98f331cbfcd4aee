#import "common.typ": *
#show: sheet
#big[Resources and Public Realm Scrutiny Committee]

*Tuesday 23 April 2030 at 6.00 pm* \ Conference Hall - Brant Civic Centre, Engine Way, Wembury, HA99 0FJ

Please note this will be held as a physical meeting which all Committee members will be required to attend in person.

*Membership:*
#cells((6cm, 1fr), [*Members*], [*Substitute Members*], [Councillors:], [Councillors:],
[Conneely (Chair) \ Long (Vice-Chair) \ Aden \ Ahmadi Moghaddam \ S Butt \ J. Patel], [Afzal, Begum, Collymore, Ethapemi, Fraser and Rajan-Seelan

Councillors:

Kansagra and Maurice])
*Co-opted Members* \ Alloy Frederick, Roman Catholic Diocese Schools \ Sayed Jaffar Milan, Muslim Faith Schools \ Jane Noyes, Parent Governor Representative \ Vacancy, Parent Governor Representative

*Observers* \ Brant Youth Parliament \ Jenny Cope, NEU

*For further information contact:* Jason Sibley, Governance Officer \ Tel: 020 7946 0136
#pagebreak()
*Notes for Members - Declarations of Interest:*

(a) *Employment, etc.* - Any office or trade carried on for gain. \ (b) *Sponsorship* - Any payment of expenses. \ (c) *Contracts* - Any current contract with the Council. \ (d) *Land* - Any interest in land in the area.
#pagebreak()
#big[Agenda]

Introductions, if appropriate.
#cells((1.2cm, 1fr, 2cm), [*Item*], [], [*Page*],
[*1*], [*Apologies for absence and clarification of alternate members*], [],
[*2*], [*Declarations of interests*], [], [], [Members are invited to declare any interests.], [],
[*3*], [*Minutes of the previous meeting*], [1 - 12],
[*4*], [*Contract Mobilisation*], [13 - 40], [], [To receive an update on the waste contract.], [], [], [*Ward(s) affected:* All Wards], [],
[*5*], [*Any other urgent business*], [])
*Date of the next meeting: #h(1cm) Wednesday 17 July 2030*
