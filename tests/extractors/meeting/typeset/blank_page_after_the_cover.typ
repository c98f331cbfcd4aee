#import "common.typ": *
#show: sheet
#big[Licensing Sub-Committee]

*Date:* Thursday 14 March 2030 \ *Time:* 10.00 am \ *Venue:* Council Chamber

*Members of the Sub-Committee:* \ Cllr Ann Ash (Chair) #h(3cm) Cllr Bo Elm \ Cllr Cy Fir

*Reserve:* Cllr Di Oak
#pagebreak()
#v(8cm)
#mid[This page is intentionally left blank]
#pagebreak()
#item("1", "Election of Chair")
#item("2", "Declarations of Interest")
#item("3", "Licensing Hearing Procedure", pages: "Pages 1 - 2")
#item("4", "Application for a Premises Licence: 1 High Street", pages: "Pages 3 - 40")
