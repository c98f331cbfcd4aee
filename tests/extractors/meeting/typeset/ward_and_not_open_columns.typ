#import "common.typ": *
#show: sheet
#mid[#big[NORTH AND EAST PLANS PANEL]

*Meeting to be held in Civic Hall, Leyburn on* \ *Thursday, 14th March, 2030* \ *at 1.30 pm*

*MEMBERSHIP*

#underline[Councillors]]
#cells((1fr, 0.5cm, 1fr), align(right)[G Sedge (Chair)], [-], [Little Ambry and Woodside;], align(right)[B Avocet], [-], [Tarn and Osier;], align(right)[F Campion], [-], [Sallow and Elmcroft;], align(right)[C. Dunnock], [-], [Harewell;])
*Agenda compiled by:* \ *Carmel Teal* \ *Governance Services*
#pagebreak()
#mid[*A G E N D A*]
#table(columns: (1.2cm, 2.4cm, 1.7cm, 1fr, 1.5cm), [*Item No*], [*Ward*], [*Item Not Open*], [], [*Page No*],
[1], [], [], [*APPEALS BY MEMBERS WHO WERE REFUSED ACCESS TO PAPERS*

To consider any appeals under Procedure Rule 15.2.], [], [2], [], [], [*EXEMPT INFORMATION - POSSIBLE EXCLUSION OF THE PRESS AND PUBLIC*

1 #h(0.5cm) To note which reports contain exempt information.

2 #h(0.5cm) To consider whether to accept the officers' advice.

3 #h(0.5cm) If so, to pass a resolution.], [], [3], [], [], [*LATE ITEMS*], [], [4], [], [], [*MINUTES - 15 FEBRUARY 2030*], [9 - 14],
[5], [Harewell], [], [*29/01234/FU - LAND AT MILL LANE*

To consider the report of the Chief Planning Officer.], [15 - 40], [6], [Tarn and Osier], [10.4(3)], [*29/04321/FU - THE OLD FORGE*], [41 - 62])
