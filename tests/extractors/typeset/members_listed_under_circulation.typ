#import "common.typ": *
#show: sheet
#align(right)[Tŷ Penallt, Tredomen Park \ Date: 6th March 2030]
Dear Sir/Madam,

A multi-locational meeting of the *Housing and Environment Scrutiny Committee* will be held in Penallt House, and via Microsoft Teams on *Tuesday, 12th March, 2030* at *5.30 pm* to consider the matters contained in the following agenda.

Yours faithfully,

*Christina Harry* \ CHIEF EXECUTIVE
#mid[*A G E N D A*]
#align(right)[Pages]
#cells((1cm, 1fr), [1], [To receive apologies for absence.], [2], [Declarations of Interest.])
To approve and sign the following minutes: -
#cells((1cm, 1fr), [3], [Housing and Environment Scrutiny Committee held on 6th February 2030. #align(right)[1 - 6]])
To receive and consider the following Scrutiny reports: -
#cells((1cm, 1fr), [4], [Grass Cutting Regimes. #align(right)[7 - 18]], [5], [Local Housing Market Assessment. #align(right)[19 - 90]])
*Circulation:* \ *Councillors* M.A. Adam, R. Chapel, D. Cushing, Mrs D. Ellis, A. Hussey (Chair), L. Jeremy, S. Williams (Vice Chair) and C. Wright

And Appropriate Officers
