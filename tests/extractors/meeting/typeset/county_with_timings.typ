#import "common.typ": *
#show: sheet
#big[Notice of Meeting]

#big[Adults and Health Select Committee]
#cells((1fr, 1fr, 1fr, 1fr), [*Date and Time*], [*Place*], [*Contact*], [*Web:*], [Thursday, 7 March 2030 \ 10.00 am], [Sedgely Place, 27 Teasel Hill, Ambrey], [Jolyon Fulmar, Scrutiny Officer \ 07700 900440], [Council and democracy])
*Committee Members:* \ Basil Pipit, Dougal Tansy (Vice-Chairman), Barnaby Sloe OBE, Cordula Fennel (Vice-Chairman), Sunil Flax (Chairman), Yusra Osier and Suki Teasel

*Co-opted Members:* \ Borough Councillor Cyril Mallow (Elmford Borough Council), District Councillor Thaddeus Spurge (Tanbridge District Council)

#mid[*TERMS OF REFERENCE*]
- Statutory health scrutiny
- Adult Social Care
- Public Health
#pagebreak()
#mid[*AGENDA*]
#cells((2cm, 1cm, 1fr, 2cm), [10.00 am], [*1*], [*APOLOGIES FOR ABSENCE AND SUBSTITUTIONS*], [], [], [*2*], [*MINUTES OF THE PREVIOUS MEETING: 7 DECEMBER 2029*], [(Pages 5 - 24)],
[], [], [*Purpose of the item:* To agree the minutes.], [], [10.15 am], [*3*], [*DISCHARGE TO ASSESS*], [(Pages 25 - 160)], [11.30 am], [*4*], [*DATE OF THE NEXT MEETING*], [], [], [], [The next meeting will be held on 10 May 2030.], [])
#align(right)[*Nuala Bistor* \ *Chief Executive* \ Published: Wednesday, 28 February 2030]
