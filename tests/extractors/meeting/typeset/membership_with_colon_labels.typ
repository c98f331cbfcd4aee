#import "common.typ": *
#show: sheet
#big[Agenda]

#big[Children's Services Scrutiny Sub-Committee]
#cells((2.2cm, 1fr), [*To:*], [Councillor Leopold Burdock (Chair), Councillor Tobiah Gorse (Vice-Chair), Ned Thyme, Sunil Wigeon, Bryony O'Dill and Ishbel Siskin-Mallow

*Co-optee Members* \ Ambrose Vetch (Voting Diocesan Representative (Catholic Diocese)), Rosamund Egret (Non-voting Teacher representative) and Zora O'Dunlin (Voting Parent Governor Representative)

Reserve Members: Mabel Osier, Thea Quince and Isla Brome])
A meeting of the *Children's Services Scrutiny Sub-Committee* which you are hereby summoned to attend, will be held on *Tuesday, 12 March 2030* at *6.30 pm*. *Room 1.01 and 1.02 - Campion House, Dill Walk*
#cells((1fr, 1fr), [Thaddeus Dill \ Chief Executive \ London Borough of Croyden \ Campion House], [Nell Dunlin \ Democratic Services \ nell.dunlin\@example.org \ Monday, 4 March 2030])
#pagebreak()
*AGENDA – PART A*
#item("1.", "Apologies for Absence")
#item("2.", "Minutes of the Previous Meeting", pages: "Pages 5 - 14")
#item("3.", "Education Standards 2029", pages: "Pages 15 - 70")[The Sub-Committee is asked to:
+ Note the results.
+ Consider the recommendations.]
#item("4.", "Exclusion of the Press and Public")[The following motion is to be moved if needed.]
#mid[*PART B*]
