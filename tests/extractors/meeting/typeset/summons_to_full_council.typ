#import "common.typ": *
#show: sheet
#big[Summons]

#big[Council Meeting]

*To: The Mayor and Councillors of the Royal Borough of Kingsmere upon Thames*

You are hereby summoned to attend a meeting of the Council to be held at the Guildhall on *Tuesday 16 April 2030 at 7:30 pm*

Nell Yarrow \ Chief Executive

Published on 8 April 2030
#pagebreak()
#interests
#pagebreak()
#item("1.", "Apologies")
#item("2.", "Minutes", pages: "Pages 5 - 22")
#item("3.", "Motions")[To debate the following motion:

*Safer Streets*

Proposed by Councillor Ash \ Seconded by Councillor Birch

This Council resolves to:
+ Write to the Secretary of State.
+ Ask officers to review lighting.
+ Publish a report each year.
+ Hold a public meeting.
+ Review progress in 2031.]
#item("4.", "Members' Allowances Scheme", pages: "Pages 23 - 40")
#item("5.", "Urgent Items Authorised by the Mayor")
