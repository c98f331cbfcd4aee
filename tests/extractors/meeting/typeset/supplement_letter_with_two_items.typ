#import "common.typ": *
#show: sheet
#align(right)[Town Hall \ Flax Lane \ London E99 1EA

Contact: Anouk Ragwort \ Tel: 020 7946 0226

15 March 2030]
Dear Councillor

*CABINET - MONDAY 18 MARCH 2030*

I enclose the following reports, which were not ready when the agenda for the above meeting was published.

*Agenda No #h(1cm) Item*
#item("7", "Overall Financial Position - January 2030", pages: "Pages 3 - 40")
#item("12", "Housing Repairs Contract: Award and Mobilisation Arrangements for 2030 to 2035", pages: "Pages 41 - 66")
Yours sincerely

Anouk Ragwort \ Governance Officer

Encs
