#import "common.typ": *
#show: sheet
#align(right)[Tŷ Onnen, Llwyfen Park \ Date: 6th March 2030]
Dear Sir/Madam,

A multi-locational meeting of the *Housing and Environment Scrutiny Committee* will be held in Onnen House, and via Microsoft Teams on *Tuesday, 12th March, 2030* at *5.30 pm* to deal with the business that is listed below.

Yours faithfully,

*Thaddeus Osier* \ CHIEF EXECUTIVE
#mid[*A G E N D A*]
#align(right)[Pages]
#cells((1cm, 1fr), [1], [To receive apologies for absence.], [2], [Declarations of Interest.])
To approve and sign the following minutes: -
#cells((1cm, 1fr), [3], [Housing and Environment Scrutiny Committee held on 6th February 2030. #align(right)[1 - 6]])
To receive and consider the following Scrutiny reports: -
#cells((1cm, 1fr), [4], [Grass Cutting Regimes. #align(right)[7 - 18]], [5], [Local Housing Market Assessment. #align(right)[19 - 90]])
*Circulation:* \ *Councillors* G.H. Wren, T. Temple, N. Siskin, Mrs E. Vetch, P. Pipit (Chair), K. Sanicle, L. Juniper (Vice Chair) and C. Sorrel

And Appropriate Officers
