#import "common.typ": *
#show: sheet
#mid[#big[HEALTH AND WELLBEING BOARD]

Date: Thursday 21 March 2030 \ Time: 2.00 pm \ Venue: Civic Centre, Uxford]
*Board Members*
#table(columns: (5.5cm, 1fr), [*Name*], [*Organisation*], [Councillor Wei Aspen (Chair)], [Cabinet Member for Health and Social Care], [Dr Isla Sedge (Vice Chair)], [North West Integrated Care Board], [Suki O'Vetch], [Director of Public Health], [Cyril Field], [Healthwatch Hillsdon], [Elwyn Mallow], [Corporate Director, Adult Social Care])
*Published:* Wednesday, 13 March 2030
#pagebreak()
#mid(big[Useful information for residents and visitors])
#visitors
#pagebreak()
#big[Agenda]

*CHAIR'S ANNOUNCEMENTS*
#cells((1cm, 1fr, 2cm), [*1*], [Apologies for Absence], [-], [*2*], [To approve the minutes of the meeting on 28 November 2029], [1 - 8])
*Health and Wellbeing Board Reports - Part I (Public)*
#cells((1cm, 1fr, 2cm), [*3*], [Joint Health and Wellbeing Strategy], [9 - 30], [*4*], [Better Care Fund - VERBAL UPDATE], [-], [*5*], [Board Planner & Future Agenda Items], [31 - 34])
*Health and Wellbeing Board Reports - Part II (Private and Not for Publication)*
#cells((1cm, 1fr, 2cm), [*6*], [Update on current and emerging issues], [35 - 36])
