#import "common.typ": *
#show: sheet
#mid[#big[Health and Wellbeing Board]

*Thursday 21 March 2030* \ *2.00 pm*

*SUPPLEMENTAL AGENDA - MINUTES AND PRESENTATIONS*]
#cells((1.5cm, 1fr, 2.5cm), [*Item*], [], [*Pages*], [*3.*], [*Minutes of the previous meeting*], [3 - 12])
