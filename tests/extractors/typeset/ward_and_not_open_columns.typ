#import "common.typ": *
#show: sheet
#mid[#big[NORTH AND EAST PLANS PANEL]

*Meeting to be held in Civic Hall, Leyburn on* \ *Thursday, 14th March, 2030* \ *at 1.30 pm*

*MEMBERSHIP*

#underline[Councillors]]
#cells((1fr, 0.5cm, 1fr), align(right)[J Akhtar (Chair)], [-], [Little London and Woodhouse;], align(right)[B Anders], [-], [Adel and Wharfe;], align(right)[D Jenkin], [-], [Killing and Seacroft;], align(right)[R. Stephens], [-], [Harewell;])
*Agenda compiled by:* \ *Debbie Old* \ *Governance Services*
#pagebreak()
#mid[*A G E N D A*]
#table(columns: (1.2cm, 2.4cm, 1.7cm, 1fr, 1.5cm), [*Item No*], [*Ward*], [*Item Not Open*], [], [*Page No*],
[1], [], [], [*APPEALS AGAINST REFUSAL OF INSPECTION OF DOCUMENTS*

To consider any appeals under Procedure Rule 15.2.], [], [2], [], [], [*EXEMPT INFORMATION - POSSIBLE EXCLUSION OF THE PRESS AND PUBLIC*

1 #h(0.5cm) To highlight reports which contain exempt information.

2 #h(0.5cm) To consider whether to accept the officers' advice.

3 #h(0.5cm) If so, to pass a resolution.], [], [3], [], [], [*LATE ITEMS*], [], [4], [], [], [*MINUTES - 15 FEBRUARY 2030*], [9 - 14],
[5], [Harewell], [], [*29/01234/FU - LAND AT MILL LANE*

To consider the report of the Chief Planning Officer.], [15 - 40], [6], [Adel and Wharfe], [10.4(3)], [*29/04321/FU - THE OLD FORGE*], [41 - 62])
