#import "common.typ": *
#show: sheet
#big[AGENDA]
#cells((3cm, 1fr), [*Meeting*], [*Audit and Risk Management Panel*], [*Date*], [*Wednesday 20 March 2030*], [*Time*], [*6.30 pm*], [*Place*], [*Rooms 4 & 5 - Town Hall, Wellesley Street*])
*Councillors*
#cells((6cm, 1fr), [David Gard (Chair)], [Labour], [Olu Baba (Vice-Chair)], [Labour], [Matt Hart], [Conservative], [Nick Willis], [Labour and Co-operative])
*Independent Member* \ Dr Susan Black

Members are reminded that officer contacts are shown at the end of each report.
#pagebreak()
#mid[*Agenda*]
#cells((1.2cm, 1fr, 2cm), [], [], [*Page No.*], [*1*], [*Apologies for Absence* \ To receive apologies for absence.], [], [*2*], [*Urgent Business* \ The Chair to announce any urgent items.], [],
[*3*], [*Minutes* \ To confirm the minutes of 16 January 2030.], [5], [*4*], [*Internal Audit Plan 2030/31* \ To approve the plan.], [11], [*5*], [*Strategic Risk Register*], [37])
