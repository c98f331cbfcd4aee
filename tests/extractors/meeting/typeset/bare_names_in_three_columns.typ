#import "common.typ": *
#show: sheet
#mid[#big[HEALTH OVERVIEW AND SCRUTINY COMMITTEE]

*DATE AND TIME* \ *THURSDAY 7TH MARCH, 2030* \ *AT 7.00 PM*

*VENUE* \ *ALDERN TOWN HALL, THE PADDOCKS, LONDON NW99 4BQ*]

*TO: MEMBERS OF HEALTH OVERVIEW AND SCRUTINY COMMITTEE (Quorum 3)*
#cells((3.5cm, 1fr), [Chair:], [Councillor Eamonn Avens], [Vice Chair:], [Councillor Ilona Pipit])
#cells((1fr, 1fr, 1fr), [Bram Sorrel], [Ottilie Cress], [Ishbel Thyme], [Suki Fennel], [Saffron Celandine], [Carmel Lovage], [Basil Hemlock], [], [])
*Substitute Members*
#cells((1fr, 1fr, 1fr), [Rufus Aspen], [Nia Teal], [Tamar Osier], [Hester Rusk], [Anselm Wheatear], [])
Requests to speak must be received by 10AM on Monday 4 March 2030.

*Please attend this meeting, whose agenda follows on the next page.* \ *Elwyn Borage – Head of Governance*

Governance Services contact: greta.snipe\@example.org \ Media Relations Contact: Tamsin Rue 020 7946 0454

*ASSURANCE GROUP*
#pagebreak()
#mid[*ORDER OF BUSINESS*]
#table(columns: (1.8cm, 1fr, 2.8cm), inset: 7pt, [Item No], [Title of Report], [Pages],
[1.], [Minutes of the last meeting], [5 - 12], [2.], [Absence of Members], [], [3.], [Declaration of Members' Interests], [],
[4.], [Members' Items (if any)], [], [a)], [Member's Item - Councillor Cress], [13 - 16],
[5.], [Winter Planning and the Recovery of Urgent Care Services in North Central Wessex], [17 - 44], [6.], [Forward Work Programme], [To Follow],
[7.], [Any Other Items that the Chair Decides are Urgent], [])
*FACILITIES FOR PEOPLE WITH DISABILITIES*

The Town Hall has access for wheelchair users.
