#import "common.typ": *
#show: sheet
#mid[#big[Notice of Meeting]

#big[ASSEMBLY]

*Wednesday, 27 March 2030 - 7:00 pm* \ *Council Chamber, Town Hall, Barkham*]
*Members:* Cllr Dom Twome (Chair); Cllr Saima Ashe (Deputy Chair); Cllr Sade Bright, Cllr Cameron Gedde, Cllr Syed Ghani and Cllr Jane Jones

*By Invitation:* Cllr John Dul and Cllr Simon Perry

Date of publication: 19 March 2030 #h(1fr) Fiona Tay \ #h(1fr) Chief Executive

#mid[*AGENDA*]
#item("1.", "Apologies for Absence")
#item("2.", "Minutes (28 February 2030)", pages: "Pages 3 - 12")
#item("3.", "Any other public items which the Chair decides are urgent")
#item("4.", "To consider whether it would be appropriate to pass a resolution to exclude the public and press from the remainder of the meeting due to the nature of the business to be transacted.")
#mid[*Private Business*]
The public and press have a legal right to attend Council meetings, except where business is confidential.
#item("5.", "Any other confidential or exempt items which the Chair decides are urgent")
#pagebreak()
#mid[*Our Vision for Barkham*]
*Our Priorities*
- Residents are supported.
- Residents are safe.
