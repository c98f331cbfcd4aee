#import "common.typ": *
#show: sheet
#mid[*MIDSHIRE DISTRICT COUNCIL*]
#align(right)[Our ref: DS/AC \ 4 March 2030]
Dear Councillor,

*AUDIT COMMITTEE*

Your attendance is requested at a meeting to be held in the Civic Suite on Tuesday, 12 March 2030 at 6.00 p.m.

To: Councillors A. Ash, B. Elm, Mrs C. Fir, D. Oak and E. Yew

(Chairman – Councillor A. Ash)

#mid[*AGENDA*]
#let row(n, t, p) = par(hanging-indent: 1.2cm)[#box(width: 1.2cm, strong(n))#strong(t) #h(1fr) #p]
#row("1.", "Apologies", "")
#row("2.", "Minutes", "5 - 8")
#pad(left: 1.2cm)[To confirm the minutes of 16 January 2030.]
#row("3.", "External Audit Plan", "9 - 44")
#row("4.", "Internal Audit Progress", "Verbal Report")
#row("5.", "Risk Register", "45 - 50")
