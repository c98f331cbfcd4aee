#import "common.typ": *
#show: sheet
#big[Audit and Governance Committee]
#cells((3.5cm, 1fr), [*Date & time*], [Tuesday, 12 March 2030 at 7.00 pm], [*Chair*], [Councillor Ann Ash], [*Vice-Chair*], [Councillor Bo Elm], [*Councillors*], [Cy Fir, Di Oak, Ed Yew, Flo Ivy and \ Gus Box], [*Substitutes*], [Hal Bay, Ida Rowan], [*Independent Persons*], [Jo Larch and Kit Alder], [*Clerk*], [Len Hazel])
#item("1.", "Apologies")
#item("2.", "Minutes", pages: "Pages 3 - 6")
