#import "common.typ": *
#show: sheet
#cells((1fr, 1fr), [], [BRAMLEY CIVIC CENTRE, GORSE CLOSE, BRAMLEY BR99 3UH], [TELEPHONE: 020 7946 0333], [CONTACT: Linnea Rue], [DIRECT LINE: 020 7946 0743], [DATE: 5 March 2030])
#cells((1.5cm, 1fr), [To:], [Members of the \ *DEVELOPMENT CONTROL COMMITTEE*

Councillor Rufus Sedge (Chairman) \ Councillor Edda Quince (Vice-Chairman) \ Councillors Jessamy Teasel, Otto Vetch, Cleo Teal, Rosamund Tulip, Yusra Tarn, Ned Bistor and Maud Egret

A meeting of the Development Control Committee will be held at Bramley Civic Centre on *THURSDAY 14 MARCH 2030 AT 7.30 PM*])
#align(right)[ODETTE WREN \ Director of Corporate Services & Governance]
#mid[*A G E N D A*]
#item("1", "APOLOGIES FOR ABSENCE AND NOTIFICATION OF SUBSTITUTE MEMBERS")
#item("2", "CONFIRMATION OF THE MINUTES OF THE MEETING HELD ON 10 JANUARY 2030", pages: "Pages 1 - 12")
#item("3", "PRE-DECISION SCRUTINY OF PORTFOLIO REPORTS")
#pad(left: 1.4cm)[#item("a", "BUDGET MONITORING 2029/30", pages: "Pages 13 - 24") #item("b", "CAPITAL PROGRAMME", pages: "Pages 25 - 32")]
#item("4", "PLANNING REPORTS")
#table(columns: (1.5cm, 3.5cm, 2cm, 1fr), [*Report No.*], [*Ward*], [*Page No.*], [*Application Number and Address*],
[4.1], [Vetch Green and Holt], [33 - 60], [(29/01234/FULL6) - 14 Birch Way, Ambry, BR99 1NY], [4.2], [Darwen], [61 - 84], [(29/04321/OUT) - Home Farm, Tansy Road])
#item("5", "LOCAL GOVERNMENT ACT 1972 AS AMENDED BY THE LOCAL GOVERNMENT (ACCESS TO INFORMATION) (VARIATION) ORDER 2006")
