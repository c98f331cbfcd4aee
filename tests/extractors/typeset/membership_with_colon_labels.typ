#import "common.typ": *
#show: sheet
#big[Agenda]

#big[Children's Services Scrutiny Sub-Committee]
#cells((2.2cm, 1fr), [*To:*], [Councillor Richard Chatter (Chair), Councillor Maddie Hens (Vice-Chair), Sue Bennet, Gayle Gander, Eunice O'Dame and Manju Shahul-Hameed

*Co-optee Members* \ Elaine Jones (Voting Diocesan Representative (Catholic Diocese)), Josephine Cope (Non-voting Teacher representative) and Paul O'Donnell (Voting Parent Governor Representative)

Reserve Members: Adele Benson, Mike Bonello and Holly Ramsey])
A meeting of the *Children's Services Scrutiny Sub-Committee* which you are hereby summoned to attend, will be held on *Tuesday, 12 March 2030* at *6.30 pm*. *Room 1.01 and 1.02 - Bernard House, Mint Walk*
#cells((1fr, 1fr), [Katherine Kers \ Chief Executive \ London Borough of Croyden \ Bernard House], [Tom Downs \ Democratic Services \ tom.downs\@example.org \ Monday, 4 March 2030])
#pagebreak()
*AGENDA – PART A*
#item("1.", "Apologies for Absence")
#item("2.", "Minutes of the Previous Meeting", pages: "Pages 5 - 14")
#item("3.", "Education Standards 2029", pages: "Pages 15 - 70")[The Sub-Committee is asked to:
+ Note the results.
+ Consider the recommendations.]
#item("4.", "Exclusion of the Press and Public")[The following motion is to be moved if needed.]
#mid[*PART B*]
