#import "common.typ": *
#show: sheet
#big[Council]

#big[Supplemental Agenda No. 1]

Wednesday 20 March 2030 \ 7.00 pm \ Council Offices, 27 Fuller Street, London SE99 2QH

#mid[*List of Contents*]
#cells((2cm, 1fr, 2.2cm), [*Item No.*], [*Title*], [*Page No.*], [2.1.], [Public Question Time], [1 - 2], [5.2.], [Members' Motions \ To consider the amendments received.], [3 - 19])
*Contact* \ Carmel Tarn on 020 7946 0222

Date: 19 March 2030
