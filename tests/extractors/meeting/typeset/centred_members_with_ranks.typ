#import "common.typ": *
#show: sheet
#mid[#big[Standards Committee]

Tuesday 12 March 2030 at 6.30 pm

*Membership:*

*Chair* \ Councillor Ann Ash

*Deputy Chair* \ Councillor Bo Elm

*Labour Councillors* \ Cy Fir \ Di Oak

*Conservative Councillors* \ Ed Yew

*Reserve Members:*]
#cells((1fr, 1fr), [1\. Flo Ivy \ 2\. Gus Box], [1\. Hal Bay \ 2\. Ida Rowan])
#mid[*Contact:* Len Hazel, Senior Democratic Officer]
#pagebreak()
*Agenda - Part I*
#item("1.", "Attendance by Reserve Members")
#item("2.", "Minutes", pages: "Pages 5 - 10")
*Agenda - Part II - NIL*
