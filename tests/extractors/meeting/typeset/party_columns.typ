#import "common.typ": *
#show: sheet
#mid[*London Borough of Hammerton & Fulbeck*

#big[Planning and Development Control Committee]

#big[Agenda]

*Tuesday 5 March 2030*]
*MEMBERSHIP*
#table(columns: (1fr, 1fr), [*Administration:*], [*Opposition*], [Councillor Wei Aspen (Chair) \ Councillor Perdita Yarrow (Vice-Chair) \ Councillor Farida Medlar \ Councillor Zora Tarn], [Councillor Sunil Sedge \ Councillor Edwin Tansy],
table.cell(colspan: 2)[*Co-optees*], table.cell(colspan: 2)[Clemence Wren, Action On Disability \ Ferda Avens])
*CONTACT OFFICER:* Cordula Thyme \ Governance and Scrutiny \ Tel: 07700 900945

Date Issued: 26 February 2030
#pagebreak()
#mid[#big[Planning and Development Control Committee Agenda] \ 5 March 2030]
#cells((1.3cm, 1fr, 2cm), underline[*Item*], [], underline[*Pages*], [*1.*], [*APOLOGIES FOR ABSENCE*], [], [*2.*], [*DECLARATION OF INTERESTS*], [],
[], [#lorem(70)], [], [*3.*], [*MINUTES*], [4 - 9], [*4.*], [*20 ST JOHN'S YARD, LONDON W99 7QD, ADDISON, 2029/01234/FUL*], [10 - 62])
