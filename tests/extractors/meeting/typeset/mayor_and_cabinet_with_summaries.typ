#import "common.typ": *
#show: sheet
#big[Cabinet]

*Wednesday, 27 March 2030 at 5.30 p.m.* \ *Council Chamber - Town Hall, Whitefield*

#big[Agenda]

*Mayor Lior Bistor*

*Cabinet Members*
#cells((7cm, 1fr), [Councillor Isla Bracken], [(Deputy Mayor and Cabinet Member for Schools, Libraries and Adult Education (Statutory Deputy Mayor))],
[Councillor Marisa Egret], [(Cabinet Member for Town Centres, Economic Development and Allotments)],
[Councillor Jolyon Rue], [(Cabinet Member for Finance and the Customer Service)])
[The quorum for Cabinet is 3 Members]
#pagebreak()
#mid[*A Guide to CABINET*]
*Which decisions are taken by Cabinet?* \ A key decision is one that is likely:

a) to result in spending above £1 million; or \ b) to affect two or more wards.

The decisions for this meeting will be published on: *Thursday, 28 March 2030* \ The deadline for call-ins is: *Monday, 8 April 2030*
#pagebreak()
#mid[*LONDON BOROUGH OF TOWER FIELDS* \ *CABINET* \ *WEDNESDAY, 27 MARCH 2030*]
#item("1.", "APOLOGIES FOR ABSENCE")
#item("2.", "UNRESTRICTED MINUTES", pages: "Pages 11 - 20")
#item("3.", "UNRESTRICTED REPORTS FOR CONSIDERATION")
#let report(n, title, pages) = [#item(n, title, pages: pages)
#pad(left: 1.4cm, table(columns: (4cm, 1fr), table.cell(colspan: 2)[*Report Summary:* \ The report asks for approval.], [*Wards:*], [All Wards], [*Lead Member:*], [Cabinet Member for Resources], [*Corporate Priority:*], [A council that listens]))]
#report("3 .1", "Budget Monitoring 2029-30 Quarter 3", "Pages 21 - 70")
#report("3 .2", "Contracts Forward Plan", "Pages 71 - 88")
#item("4.", "ANY OTHER UNRESTRICTED BUSINESS CONSIDERED TO BE URGENT")
#item("5.", "EXCLUSION OF THE PRESS AND PUBLIC")[Should it be needed, a motion to exclude the press and public will be moved.]
#item("6.", "EXEMPT / CONFIDENTIAL MINUTES")[Nil items.]
