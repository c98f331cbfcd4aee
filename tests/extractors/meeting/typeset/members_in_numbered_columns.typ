#import "common.typ": *
#show: sheet
#big[Planning Committee]

7.30 pm, Thursday 14 March 2030

*Membership (Quorum: 3)*
#cells((1fr, 1fr), [1\. Councillor Ann Ash (Chair) (L) \ 2\. Councillor Bo Elm (Vice-Chair) (L) \ 3\. Councillor Cy Fir (C)], [4\. Councillor Di Oak (LD) \ 5\. Councillor Ed Yew (G) \ 6\. Vacancy])
*Substitute Members*
#cells((3cm, 1fr), [Labour], [Councillors Flo Ivy and Gus Box], [Conservative], [Councillor Hal Bay])
#pagebreak()
#cells((1cm, 1fr), [1], [*Apologies for absence*], [2], [*Declarations of interest*], [3], [*Minutes* (Pages 1 - 4)], [4], [*Tree Preservation Order 12* (Pages 5 - 20)])
