#import "common.typ": *
#show: sheet
#big[Finance Committee]
#cells((2.5cm, 1fr), [*Date:*], [TUESDAY, 19 MARCH 2030], [*Time:*], [12.45 pm], [*Venue:*], [COMMITTEE ROOMS, 2ND FLOOR, WEST WING, GUILDHALL])
#cells((2.5cm, 1fr, 1fr), [*Members:*], [Deputy Orla Cress (Chairman) \ Deputy Cordula Mallow (Deputy Chairman) \ Clemence Tarn \ Alderman Thaddeus Flax \ Wei Chervil],
[Alderwoman Bryony Gorse \ Farida Whimbrel OBE \ Ada Teasel \ Deputy Perpetua Weld (Ex-Officio Member)])
#cells((2.5cm, 1fr), [*Enquiries:*], [*Sunil Sloe* \ *sunil.sloe\@example.org*])
#mid[*Ivo Dunlin CBE* \ *Town Clerk and Chief Executive*]
#pagebreak()
#mid[#big[AGENDA] \ *Part 1 - Public Agenda*]
#item("1.", "APOLOGIES")
#item("2.", "MINUTES OF THE PREVIOUS MEETING")[To agree the public minutes of 20 February 2030. #align(right)[*For Decision* \ (Pages 7 - 12)]]
#item("3.", "*CENTRAL CONTINGENCIES")[Report of the Chamberlain. #align(right)[*For Information* \ (Pages 13 - 16)]]
#item("4.", "EXCLUSION OF THE PUBLIC")[MOTION - That the public be excluded from the meeting for the following items.]
#mid[*Part 2 - Non-Public Agenda*]
#item("5.", "NON-PUBLIC MINUTES")[To agree the non-public minutes. #align(right)[*For Decision* \ (Pages 17 - 20)]]
