#import "common.typ": *
#show: sheet
#big[Sustainable Development Select Committee Agenda]

Tuesday, 12 March 2030 \ *7.00 pm*, Committee room 3 \ Civic Suite \ Lewick Town Hall \ London SE99 4RU

For more information contact: Bram Vetch (bram.vetch\@example.org)

#big[Part 1]
#cells((1.3cm, 1fr, 2.5cm), [*Item*], [], [*Pages*], [1.], [Minutes of the meeting held on 21 January 2030], [5 - 16], [2.], [Declarations of interest], [17 - 20],
[3.], [Responses from Mayor and Cabinet \ _There are none._], [], [4.], [Flood risk], [21 - 38], [5.], [Parks and open spaces strategy \ _To follow._], [], [6.], [Select Committee work programme], [39 - 74])
Members of the public are welcome to attend committee meetings.
#pagebreak()
#big[Sustainable Development Select Committee Members]

The members named below are summoned to attend the committee's meeting, to be held on Tuesday, 12 March 2030.

Olek Weld, Chief Executive \ Thursday, 28 February 2030
#cells((9cm, 1fr), [Councillor Greta Gorse (Chair)], [], [Councillor Saffron Wren (Vice-Chair)], [], [Councillor Kit Aspen], [], [Councillor Piers-J Yarrow], [], [Councillor Wei Bistor (ex-Officio)], [])
