#import "common.typ": *
#show: sheet
#align(right)[Resources Department \ Town Hall, Yarrow Street, London, N99 2UD]
#mid[*AGENDA FOR THE HOUSING SCRUTINY COMMITTEE*]
Members of the Housing Scrutiny Committee are summoned to the meeting, which will be held in Council Chamber, Town Hall, Yarrow Street, N99 2UD on *11 March 2030 at 7.30 pm.*
#cells((3cm, 0.5cm, 1fr), [Enquiries to], [:], [Ines Sorrel], [Tel], [:], [020 7946 0044], [Despatched], [:], [1 March 2030])
#cells((1fr, 1fr), underline[Membership], underline[Substitute Members],
[Councillor Piers Catkin (Chair) \ Councillor Anouk Linnet (Vice-Chair) \ Councillor Tobiah Snipe \ Councillor Lorna Plover \ Greta Clare McTansy (Resident Observer) (Co-Optee)],
[Councillor Saffron Egret \ Councillor Wei Cress])
*Quorum is 4 Councillors*
#pagebreak()
#cells((1.2cm, 1fr, 2cm), [*A.*], [*Formal Matters*], [*Page*], [1.], [Apologies for Absence], [], [2.], [Declarations of Interest], [],
[], [If you have a Disclosable Pecuniary Interest in an item of business you must declare it.

*(a) Employment, etc* - Any employment or trade. \ *(b) Sponsorship* - Any payment of your expenses. \ *(c) Contracts* - Any current contract.], [],
[3.], [Minutes of Previous meeting], [1 - 6], [4.], [Chair's Report], [],
[*B.*], [*Items for Decision/Discussion*], [*Page*], [1.], [Main Scrutiny Review: Witness Evidence], [7 - 22], [2.], [Quarter 3 Performance Report], [23 - 40], [3.], [Work Programme 2029/30], [41 - 42],
[*C.*], [*Urgent non-exempt items (if any)*], [], [], [Any non-exempt items which the Chair agrees should be considered urgently.], [],
[*D.*], [*Exclusion of press and public*], [], [], [To consider whether to exclude the press and public for the remaining items.], [])
The next meeting of the Housing Scrutiny Committee will be on 13 May 2030
