#import "common.typ": *
#show: sheet
#big[Supplementary Agenda]

#big[Planning Applications Committee]

Tuesday 19 March 2030, 7.00 pm
#item("5.", "PLANNING APPLICATIONS")
#pad(left: 1.4cm, item("c)", "Addendum: 14 Elm Grove", pages: "Pages 1 - 6"))
