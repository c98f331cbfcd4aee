#import "common.typ": *
#show: sheet
#big[Planning Committee (Major Applications) B]

Wednesday 6 March 2030 \ 6.30 pm \ Ground Floor Meeting Room G02, 16 Tanner Street, London SE99 2QH
#cells((1fr, 1fr), [*Membership*], [*Reserves*],
[Councillor Rich Living (Chair) \ Councillor Kath Whitby (Vice-Chair) \ Councillor Ellie Combe \ Councillor Nick Jonas \ Councillor Emily Tess],
[Councillor Sam Dalby \ Councillor Gavin Eddy \ Councillor Reg Popoola])
#pagebreak()
#mid(big[Order of Business])
#cells((2cm, 1fr, 2.2cm), [*Item No.*], [*Title*], [*Page No.*],
[*1.*], [*APOLOGIES*], [], [*2.*], [*CONFIRMATION OF VOTING MEMBERS*], [], [*3.*], [*MINUTES*], [3 - 7],
[*4.*], [*DEVELOPMENT MANAGEMENT*], [8 - 12],
[], [*4.1. 38-44 RYE WALK, LONDON SE99 5BY*], [13 - 120], [], [*4.2. 5 DOCK ROAD, LONDON SE99 7HP*], [121 - 260])
#pagebreak()
#mid[*PLANNING COMMITTEE* \ *Guidance on the conduct of business*]
+ The reports are taken in the order of the agenda.
+ The officers present the report and answer points raised by members.
+ Your role as a member is to decide openly and on planning grounds.
+ The following may address the committee for three minutes each.
+ If several objectors wish to speak, the time is divided.
+ Speakers should keep to planning matters.
+ This is a council committee meeting which is open to the public.
+ Smoking is not allowed.
