#import "common.typ": *
#show: sheet
#big[Committee Agenda]
#cells((3.5cm, 1fr), [Title:], table.cell(stroke: 0.5pt)[*Planning Applications Sub-Committee (2)*], [Meeting Date:], table.cell(stroke: 0.5pt)[*Tuesday 19th March, 2030*], [Time:], table.cell(stroke: 0.5pt)[*6.30 pm*],
[Venue:], table.cell(stroke: 0.5pt)[*Rooms 12.04 & 12.06, 12th Floor, 27 Sorrel Street, London, SW99 6QP*],
[Members:], table.cell(stroke: 0.5pt)[*Councillors:* #grid(columns: (1fr, 1fr), [Nia Pike (Chair) \ Cordula Wren], [Md Simeon Osier \ Pia Brome])])
Members of the public may attend the meeting for all the business that is listed in Part 1 of the Agenda.
#pagebreak()
*AGENDA*

*PART 1 (IN PUBLIC)*
#cells((1.2cm, 1fr, 3cm), [*1.*], [*MEMBERSHIP*], [], [], [To note any changes to the membership.], [], [*2.*], [*DECLARATIONS OF INTEREST*], [], [*3.*], [*MINUTES*], [*(Pages 5 - 10)*],
[*4.*], [*PLANNING APPLICATIONS*], [], [], [Applications for decision], [], [], [*Schedule of Applications*], [],
[], [*1. #h(0.5cm) 12 ASPEN MEWS, LONDON, SW99 9DD*], [*(Pages 15 - 44)*], [], [*2. #h(0.5cm) 3 HILL ROAD, LONDON, NW99 9QG*], [*(Pages 45 - 70)*], [], [*3. #h(0.5cm) DEVELOPMENT SITE AT 9 BAKER ROW, LONDON*], [*(Pages 71 - 98)*])
*Ottilie Lovage* \ *Chief Executive* \ *8 March 2030*
