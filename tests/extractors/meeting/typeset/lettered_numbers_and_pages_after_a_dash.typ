#import "common.typ": *
#show: sheet
#big[Durnham County Council]

#big[Area Planning Committee (North)]
#cells((2cm, 1fr), [*Date*], [*Thursday 28 March 2030*], [*Time*], [*9.30 am*], [*Venue*], [*Council Chamber, County Hall, Durnham*])
#mid[*Business* \ *Part A*]
#cells((1.2cm, 1fr), [A1], [Apologies for Absence], [A2], [Minutes of the meeting held on 29 February 2030 - pages 3 to 14], [A3], [Budget (Pages 15 - 20) - Report of the Director of Resources], [A4], [Appeal Update, pp. 21-24])
#mid[*Part B*]
#cells((1.2cm, 1fr), [B1], [Enforcement Report (Page 25)])
#mid[*Idris Egret* \ Director of Legal and Democratic Services]
County Hall \ 20 March 2030

To: #h(1cm) *The Members of the Area Planning Committee (North)*

#pad(left: 1.7cm)[Councillor F Tansy (Chair) \ Councillor B Avocet (Vice-Chair)

Councillors H Chervil, E Lovage, F Borage, C Weld and G Bracken]
