#import "common.typ": *
#show: sheet
#mid[#big[SUPPLEMENTARY AGENDA 2]

#big[Pensions Committee]]
#cells((2.5cm, 1fr), [Date:], [*Wednesday 20 March 2030*], [Time:], [*6.30 pm*], [Venue:], [*Committee Room B, Lambourn Town Hall*])
The following paper was marked "to follow" on the agenda.
#cells((1.5cm, 1fr, 2.5cm), [], [], [*Page Nos.*], [*9.*], [*Investment Strategy Review*], [*1 - 28*], [], [(All Wards)], [], [], [Report authorised by: Director of Finance

Contact for enquiries: Lorna Bittern, Head of Pensions, 020 7946 0926], [])
Despatched: 15 March 2030
