#import "common.typ": *
#show: sheet
#big[Notice of Meeting]

#big[Adults and Health Select Committee]
#cells((1fr, 1fr, 1fr, 1fr), [*Date and Time*], [*Place*], [*Contact*], [*Web:*], [Thursday, 7 March 2030 \ 10.00 am], [Woodhall Place, 11 Cockle Hill, Reigham], [Sally Baker, Scrutiny Officer \ 07700 900440], [Council and democracy])
*Committee Members:* \ Dennis Booth, Helyn Clack (Vice-Chairman), Robert Evans OBE, Angela Goode (Vice-Chairman), Trefor Hogg (Chairman), Frank Kell and Carla Morse

*Co-opted Members:* \ Borough Councillor Neil Houst (Elmford Borough Council), District Councillor Charlotte Swann (Tanbridge District Council)

#mid[*TERMS OF REFERENCE*]
- Statutory health scrutiny
- Adult Social Care
- Public Health
#pagebreak()
#mid[*AGENDA*]
#cells((2cm, 1cm, 1fr, 2cm), [10.00 am], [*1*], [*APOLOGIES FOR ABSENCE AND SUBSTITUTIONS*], [], [], [*2*], [*MINUTES OF THE PREVIOUS MEETING: 7 DECEMBER 2029*], [(Pages 5 - 24)],
[], [], [*Purpose of the item:* To agree the minutes.], [], [10.15 am], [*3*], [*DISCHARGE TO ASSESS*], [(Pages 25 - 160)], [11.30 am], [*4*], [*DATE OF THE NEXT MEETING*], [], [], [], [The next meeting will be held on 10 May 2030.], [])
#align(right)[*Leigh White* \ *Chief Executive* \ Published: Wednesday, 28 February 2030]
