#import "common.typ": *
#show: sheet
*Argyle and Lorn Council* \ *Comhairle Earra Ghaidheal agus Latharna*

Customer Services \ Executive Director: Perdita Sloe

#align(right)[6 March 2030]
#mid[*NOTICE OF MEETING*]
A meeting of the *POLICY DEVELOPMENT GROUP ON THE LOCAL PLAN* will be held in the *COUNCIL CHAMBER, KILMORE* on *WEDNESDAY, 13 MARCH 2030* at *11:00 AM*, which you are requested to attend.
#mid[*BUSINESS*]
#item("1.", "APOLOGIES FOR ABSENCE")
#item("2.", "MINUTES")[Argyle and Lorn Council 12 February 2030 (Pages 1 - 6)]
#item("* 3.", "HARBOUR DUES")[Report by Executive Director (Pages 7 - 20)]
#item("4.", "MINUTES OF COMMITTEES")[(a) #h(0.4cm) Bute Area Committee 4 February 2030 (Pages 21 - 30)][(b) #h(0.4cm) Oban Area Committee 5 February 2030 (Pages 31 - 36)]
#item("E1 5.", "SALE OF THE OLD PIER")[Report by Executive Director (Pages 37 - 44)]
*Policy Development Group on the Local Plan*
#cells((1fr, 1fr), [Councillor Dougal Woad (Chair)], [Councillor Tamar Pipit], [Councillor Barnaby MacSorrel], [Councillor Hugo Snipe])
Contact: Linnea Sallow #h(1cm) Tel. No. 01632 960406
