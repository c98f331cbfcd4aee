#import "common.typ": *
#show: sheet
#big[Finance Committee]
#cells((2.5cm, 1fr), [*Date:*], [TUESDAY, 19 MARCH 2030], [*Time:*], [12.45 pm], [*Venue:*], [COMMITTEE ROOMS, 2ND FLOOR, WEST WING, GUILDHALL])
#cells((2.5cm, 1fr, 1fr), [*Members:*], [Deputy Henry Colt (Chairman) \ Deputy Randall Anders (Deputy Chairman) \ Shahnan Bakht \ Alderman Timothy Hale \ Mary Durcan],
[Alderwoman Martha Grey \ Steve Goodman OBE \ Paul Singh \ Deputy Christopher Hay (Ex-Officio Member)])
#cells((2.5cm, 1fr), [*Enquiries:*], [*John Cato* \ *john.cato\@example.org*])
#mid[*Ian Thoms CBE* \ *Town Clerk and Chief Executive*]
#pagebreak()
#mid[#big[AGENDA] \ *Part 1 - Public Agenda*]
#item("1.", "APOLOGIES")
#item("2.", "MINUTES OF THE PREVIOUS MEETING")[To agree the public minutes of 20 February 2030. #align(right)[*For Decision* \ (Pages 7 - 12)]]
#item("3.", "*CENTRAL CONTINGENCIES")[Report of the Chamberlain. #align(right)[*For Information* \ (Pages 13 - 16)]]
#item("4.", "EXCLUSION OF THE PUBLIC")[MOTION - That the public be excluded from the meeting for the following items.]
#mid[*Part 2 - Non-Public Agenda*]
#item("5.", "NON-PUBLIC MINUTES")[To agree the non-public minutes. #align(right)[*For Decision* \ (Pages 17 - 20)]]
