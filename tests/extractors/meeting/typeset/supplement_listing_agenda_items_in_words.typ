#import "common.typ": *
#show: sheet
Dear Councillor,

*Pensions Committee - Wednesday, 20th March, 2030*

Please find enclosed the following reports, which were marked to follow.

*Agenda Item 6 - Quarterly Investment Report* (Pages 1 - 20)

*Agenda Item 8 - Pension Fund Budget* (Pages 21 - 26)

Yours sincerely

Ann Ash \ Committee Manager
