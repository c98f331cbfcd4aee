#import "common.typ": *
#show: sheet
#big[Planning Committee (Major Applications) B]

Wednesday 6 March 2030 \ 6.30 pm \ Ground Floor Meeting Room G14, 27 Fuller Street, London SE99 2QH
#cells((1fr, 1fr), [*Membership*], [*Reserves*],
[Councillor Mabel Tansy (Chair) \ Councillor Otto Bittern (Vice-Chair) \ Councillor Maud Avens \ Councillor Ivo Osier \ Councillor Farida Gorse],
[Councillor Ida Sallow \ Councillor Carmel Sloe \ Councillor Di Siskin])
#pagebreak()
#mid(big[Order of Business])
#cells((2cm, 1fr, 2.2cm), [*Item No.*], [*Title*], [*Page No.*],
[*1.*], [*APOLOGIES*], [], [*2.*], [*CONFIRMATION OF VOTING MEMBERS*], [], [*3.*], [*MINUTES*], [3 - 7],
[*4.*], [*DEVELOPMENT MANAGEMENT*], [8 - 12],
[], [*4.1. 38-44 RUE WALK, LONDON SE99 5BY*], [13 - 120], [], [*4.2. 5 DOCK ROAD, LONDON SE99 7HP*], [121 - 260])
#pagebreak()
#mid[*PLANNING COMMITTEE* \ *Guidance on the conduct of business*]
+ The Chair calls each application in its turn.
+ A planning officer describes the site and then takes members' questions.
+ Members must keep an open mind until they have heard everyone.
+ Objectors and applicants may each speak for three minutes.
+ If several objectors wish to speak, the time is divided.
+ Speakers should keep to planning matters.
+ Anyone may watch the meeting from the public gallery.
+ Smoking is not allowed.
