#import "common.typ": *
#show: sheet
#big[Cabinet]

Tuesday 5 March 2030 \ 11.00 am \ Ground Floor Meeting Room G02, 16 Tanner Street, London SE99 2QH
#cells((6.5cm, 1fr), [*Membership*], [*Portfolio*],
[Councillor Kit Marlowe-Day (Chair)], [Leader of the Council],
[Councillor Jasmin Oyelaran], [Deputy Leader and Cabinet Member for Children, Education and Refugees],
[Councillor Evie Akintola], [Health and Wellbeing], [Councillor Tom Cryer], [Homes, Communities and Finance],
[Councillor Helen Denby], [New Homes and Sustainable Development])
#visitors
Contact: Paula Thorne on 020 7946 0395 or email: paula.thorne\@southmere.example

Members of the committee are summoned to attend this meeting \ *Alma Lodge* \ Chief Executive \ Date: 26 February 2030
#pagebreak()
#mid[#big[Cabinet] \ Tuesday 5 March 2030 \ 11.00 am \ #big[Order of Business]]
#cells((2cm, 1fr, 2.2cm), [*Item No.*], [*Title*], [*Page No.*],
[], [*PART A - OPEN BUSINESS*], [], [], [*MOBILE PHONES*], [], [], [Please switch phones to silent during the meeting.], [],
[*1.*], [*APOLOGIES*], [], [], [To receive any apologies for absence.], [],
[*2.*], [*NOTIFICATION OF ANY ITEMS OF BUSINESS WHICH THE CHAIR DEEMS URGENT*], [],
[*3.*], [*MINUTES*], [1 - 14], [], [To approve the minutes of the meeting held on 5 February 2030.], [],
[*4.*], [*GATEWAY 2 - CONTRACT AWARD APPROVAL: ESTATE LIFT RENEWAL PHASE 2*], [15 - 140],
[*5.*], [*DEPUTATION REQUESTS*], [141], [*6.*], [*SCHOOL ADMISSIONS 2031*], [To follow],
[], [*DISCUSSION OF ANY OTHER OPEN ITEMS AS NOTIFIED AT THE START OF THE MEETING*], [],
[], [*PART B - CLOSED BUSINESS*], [], [*7.*], [*MINUTES*], [], [*8.*], [*ESTATE LIFT RENEWAL PHASE 2*], [])
Date: 26 February 2030
