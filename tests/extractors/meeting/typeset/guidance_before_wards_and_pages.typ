#import "common.typ": *
#show: sheet
#big[Strategic Development Committee] #h(1fr) #big[Agenda]

*Wednesday, 13 March 2030 at 6.30 p.m.* \ *Council Chamber - Town Hall, Whitefield*

*Chair:* Councillor Thea Osier \ *Vice Chair:* Councillor Suki Carmel Medlar

*Members:* \ Councillor Edda Dunnock, Councillor Marisa Piers Dunlin, Councillor Ned Tarn, Councillor Rosamund Comfrey and Councillor Perpetua Ragwort

*Substitutes:* \ Councillor Enid Avocet, Councillor Hester Dill and Councillor Otto Borage

(The quorum for the Committee is 3 voting members)

The deadline for registering to speak is *4pm Monday, 11 March 2030*

*Contact for further enquiries:* \ Ferda Flax, Democratic Services, ferda.flax\@example.org \ 020 7946 0048
#pagebreak()
#visitors
#pagebreak()
#mid[#big[London Borough of Tower Fields] \ *Strategic Development Committee* \ *Wednesday, 13 March 2030* \ *6.30 p.m.*]
#cells((1.3cm, 1fr, 2.4cm, 2.8cm), [], [], [*PAGE NUMBER(S)*], [*WARD(S) AFFECTED*],
[], [*APOLOGIES FOR ABSENCE*], [], [],
[*1.*], [*DECLARATIONS OF DISCLOSABLE PECUNIARY INTERESTS AND OTHER INTERESTS*], [*7 - 8*], [],
[], [Members should consider whether they have an interest in any item.], [], [],
[*2.*], [*MINUTES OF THE PREVIOUS MEETING(S)*], [*9 - 16*], [],
[*3.*], [*DEFERRED ITEMS*], [], [], [], [There are none.], [], [],
[*4.*], [*PLANNING APPLICATIONS FOR DECISION*], [*21 - 26*], [],
[*4 .1*], [*Former Gasworks, Osier Lane, E99 0LL (PA/29/01234)*], [*27 - 104*], [*Lansdown*],
[], [Proposal: \ Demolition and erection of 120 homes.], [], [],
[*4 .2*], [*31-43 Weld Street, E99 8JH (PA/29/00777)*], [*105 - 160*], [*Linnet Quay; Medlar Gardens*])
*Next Meeting of the Strategic Development Committee* \ Wednesday, 24 April 2030 at 6.30 p.m. to be held in Council Chamber
