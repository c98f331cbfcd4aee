#import "common.typ": *
#show: sheet
#mid[#big[Notice of Meeting]

#big[ASSEMBLY]

*Wednesday, 27 March 2030 - 7:00 pm* \ *Council Chamber, Town Hall, Barkham*]
*Members:* Cllr Bram Sallow (Chair); Cllr Simeon Gorse (Deputy Chair); Cllr Cyril Swift, Cllr Eluned Fulmar, Cllr Ida Teasel and Cllr Idris Bistor

*By Invitation:* Cllr Eli Tarn and Cllr Ines Sorrel

Date of publication: 19 March 2030 #h(1fr) Dilys Flax \ #h(1fr) Chief Executive

#mid[*AGENDA*]
#item("1.", "Apologies for Absence")
#item("2.", "Minutes (28 February 2030)", pages: "Pages 3 - 12")
#item("3.", "Any other public items that the Chair accepts as urgent")
#item("4.", "To decide whether the Assembly should now resolve to exclude the public and press from the rest of the meeting because the remaining reports contain confidential information.")
#mid[*Private Business*]
The public and press may attend every meeting of the Council until it turns to confidential business.
#item("5.", "Any other confidential or exempt items that the Chair accepts as urgent")
#pagebreak()
#mid[*Our Vision for Barkham*]
*Our Priorities*
- Residents are supported.
- Residents are safe.
