#import "common.typ": *
#show: sheet
#big[CABINET] #h(1fr) #big[AGENDA]
#table(columns: (1fr, 1fr, 1fr), [*7.30 pm*], [*Wednesday \ 13 March 2030*], [*Council Chamber - Town Hall*])
Members 9: Quorum 4

*COUNCILLORS:*
#cells((1fr, 1fr, 1fr), [*Conservative Group \ (3)*], [*Havenbury Residents' Group \ (3)*], [*Labour Group \ (1)*],
[Thea Good \ Olek Thyme \ Farida Avens], [Pia Sorrel (Chairman) \ Otto Aspen (Vice-Chair) \ Lorna O'Samphire], [Orla Teal])
#mid[*For information about the meeting please contact:* \ *Eluned Dill 01632 960079*]
#pagebreak()
*Guidance for members of the public who film or record meetings of the London Borough of Havenbury*

#lorem(50)
#pagebreak()
#mid[*AGENDA ITEMS*]
#item("1", "CHAIRMAN'S ANNOUNCEMENTS")[The Chairman will explain what to do in an emergency.]
#item("2", "APOLOGIES FOR ABSENCE")[(if any) - receive.]
#item("3", "MINUTES", pages: "Pages 1 - 4")
#item("4", "P1234.29 - 7 MAIN ROAD, ROMWELL", pages: "Pages 5 - 20")[Report attached.]
#align(right)[*Mabel Pipit* \ *Head of Committee Services*]
