#import "common.typ": *
#show: sheet
#big[Cabinet]

Tuesday 5 March 2030 \ 11.00 am \ Ground Floor Meeting Room G14, 27 Fuller Street, London SE99 2QH
#cells((6.5cm, 1fr), [*Membership*], [*Portfolio*],
[Councillor Jo Lovage-Wren (Chair)], [Leader of the Council],
[Councillor Linnea Harebell], [Deputy Leader and Cabinet Member for Children, Libraries and Leisure],
[Councillor Anouk Foxglove], [Health and Wellbeing], [Councillor Al Avens], [Homes, Communities and Finance],
[Councillor Sunil Dunlin], [New Homes and Sustainable Development])
#visitors
Contact: Edda Aspen on 020 7946 0395 or email: edda.aspen\@southmere.example

Members of the Cabinet are summoned to attend at the time shown \ *Zora Poplar* \ Chief Executive \ Date: 26 February 2030
#pagebreak()
#mid[#big[Cabinet] \ Tuesday 5 March 2030 \ 11.00 am \ #big[Order of Business]]
#cells((2cm, 1fr, 2.2cm), [*Item No.*], [*Title*], [*Page No.*],
[], [*PART A - OPEN BUSINESS*], [], [], [*MOBILE PHONES*], [], [], [Please switch phones to silent during the meeting.], [],
[*1.*], [*APOLOGIES*], [], [], [To receive any apologies for absence.], [],
[*2.*], [*ANNOUNCEMENT OF ANY LATE REPORTS WHICH THE CHAIR ACCEPTS AS URGENT*], [],
[*3.*], [*MINUTES*], [1 - 14], [], [To approve the minutes of the meeting held on 5 February 2030.], [],
[*4.*], [*GATEWAY 2 - CONTRACT AWARD APPROVAL: ESTATE LIFT RENEWAL PHASE 2*], [15 - 140],
[*5.*], [*DEPUTATION REQUESTS*], [141], [*6.*], [*SCHOOL ADMISSIONS 2031*], [To follow],
[], [*CONSIDERATION OF ANY OTHER OPEN ITEMS THAT THE CHAIR HAS AGREED TO TAKE LATE*], [],
[], [*PART B - CLOSED BUSINESS*], [], [*7.*], [*MINUTES*], [], [*8.*], [*ESTATE LIFT RENEWAL PHASE 2*], [])
Date: 26 February 2030
