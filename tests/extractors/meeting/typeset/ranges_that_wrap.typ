#import "common.typ": *
#show: sheet
#big[Overview and Scrutiny Committee]

Monday 11 March 2030, 7.00 pm, Town Hall

*Councillors* \ Ann Ash (Chair) \ Bo Elm (Vice Chair) \ Cy Fir \ Di Oak

*Statutory Co-optees (voting on education matters)* \ Ed Yew – Church of England \ Flo Ivy – Parent Governor (Primary)

*Non-Voting Representatives* \ Gus Box – Youth Council

#mid[*AGENDA*]
#item("1.", "APOLOGIES FOR ABSENCE")
#item("2.", "MINUTES OF THE MEETING OF THE COMMITTEE HELD ON 8 JANUARY", pages: [Pages \ 1 - 8])
#item("3.", "CORPORATE PERFORMANCE AND FINANCE REPORT FOR QUARTER 3", pages: [Pages 9 \ \- 30])
#item("4.", "ANNUAL REPORT OF THE SAFEGUARDING CHILDREN PARTNERSHIP", pages: [Pages 31 - \ 102])
#item("5.", "CABINET MEMBER QUESTION TIME", pages: "To Follow")
#item("6.", "WORK PROGRAMME (7.45 PM - 8.00 PM)", pages: "Pages 103 - 104")
#item("6a", "Forward Plan", pages: "Pages 105 - 110")
#item("6b", "Action Tracker", pages: "Pages 111 - 112")
#item("7.", "ANY OTHER BUSINESS")
#pagebreak()
#interests
