#import "common.typ": *
#show: sheet
#big[Resources and Public Realm Scrutiny Committee]

*Tuesday 23 April 2030 at 6.00 pm* \ Conference Hall - Brant Civic Centre, Plover Way, Elmbury, HA99 0FJ

Please note that this meeting will be held in the hall and that Committee members can vote only if they attend in person.

*Membership:*
#cells((6cm, 1fr), [*Members*], [*Substitute Members*], [Councillors:], [Councillors:],
[Bogbean (Chair) \ Short (Vice-Chair) \ Aspen \ Ferda Tormentil \ T Cress \ F. Medlar], [Poplar, Yarrow, Agrimony, Bracken, Catkin and Avocet-Sedge

Councillors:

Wheatear and Foxglove])
*Co-opted Members* \ Mabel Samphire, Roman Catholic Diocese Schools \ Ilona Marisa Gorse, Muslim Faith Schools \ Anouk Sorrel, Parent Governor Representative \ Vacancy, Parent Governor Representative

*Observers* \ Brant Youth Parliament \ Ines Flax, NEU

*For further information contact:* Zora Bistor, Governance Officer \ Tel: 020 7946 0136
#pagebreak()
*Notes for Members - Declarations of Interest:*

(a) *Employment, etc.* - Any office or trade carried on for gain. \ (b) *Sponsorship* - Any payment of expenses. \ (c) *Contracts* - Any current contract with the Council. \ (d) *Land* - Any interest in land in the area.
#pagebreak()
#big[Agenda]

Introductions, if appropriate.
#cells((1.2cm, 1fr, 2cm), [*Item*], [], [*Page*],
[*1*], [*Apologies for absence and the names of substitute members*], [],
[*2*], [*Declarations of interests*], [], [], [Members are invited to declare any interests.], [],
[*3*], [*Minutes of the previous meeting*], [1 - 12],
[*4*], [*Contract Mobilisation*], [13 - 40], [], [To receive an update on the waste contract.], [], [], [*Ward(s) affected:* All Wards], [],
[*5*], [*Any other urgent business*], [])
*Date of the next meeting: #h(1cm) Wednesday 17 July 2030*
