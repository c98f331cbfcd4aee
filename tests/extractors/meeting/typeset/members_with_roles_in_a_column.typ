#import "common.typ": *
#show: sheet
#big[AGENDA]
#cells((3cm, 1fr), [*Meeting*], [*Audit and Risk Management Panel*], [*Date*], [*Wednesday 20 March 2030*], [*Time*], [*6.30 pm*], [*Place*], [*Rooms 4 & 5 - Town Hall, Burdock Street*])
*Councillors*
#cells((6cm, 1fr), [Basil Tansy (Chair)], [Labour], [Ida Osier (Vice-Chair)], [Labour], [Ada Rusk], [Conservative], [Cleo Cress], [Labour and Co-operative])
*Independent Member* \ Dr Eluned Gold

Members are reminded that each report ends with the name of an officer to ask.
#pagebreak()
#mid[*Agenda*]
#cells((1.2cm, 1fr, 2cm), [], [], [*Page No.*], [*1*], [*Apologies for Absence* \ To receive apologies for absence.], [], [*2*], [*Urgent Business* \ The Chair to announce any urgent items.], [],
[*3*], [*Minutes* \ To confirm the minutes of 16 January 2030.], [5], [*4*], [*Internal Audit Plan 2030/31* \ To approve the plan.], [11], [*5*], [*Strategic Risk Register*], [37])
