#import "common.typ": *
#set page(header: context if counter(page).get().first() > 1 [*Cabinet, 13 March 2030*], footer: [www.redmoor.example])
#show: sheet
#big[Cabinet]

Wednesday 13 March 2030 at 7.00 pm

#table(columns: (1fr, 1.4fr), [*Members*], [*Portfolio*], [Cllr Suki Sloe], [Leader], [Cllr Dougal Teal], [Deputy Leader; Planning and Planning Enforcement], [Cllr Kit Gold], [Environment and Sustainability], [Cllr Hanif Tarn], [Adult Social Care and Health])
#pagebreak()
#table(columns: (1.3cm, 1fr, 3cm, 2.2cm), stroke: rule, table.header([*Item*], [*Subject*], [*Ward(s)*], [*Page No.*]),
[1.], [*Apologies for Absence*], [], [], [2.], [*Minutes* \ #lorem(30)], [], [1 - 10],
table.cell(colspan: 4)[*KEY DECISIONS*],
[3.], [*Housing Revenue Account Business Plan and Thirty-Year Capital Programme* \ Report of the Director of Housing

#lorem(120)

*Recommendations*

1\. To approve the plan.

2\. To note the risks.], [All Wards], [11 - 98],
[4.], [*2030/31 School Funding* \ #lorem(150)], [Abbey; Mayfield; Seven Oaks], [99 - 120],
[5.], [*20mph Zones* \ #lorem(150)], [Chadwick], [121 - 1040],
table.cell(colspan: 4)[*NON-KEY DECISIONS*],
[6.], [*Q3 Performance* \ #lorem(40)], [All Wards], [1041 - 1100], [7.], [*Urgent Business*], [], [])
