#import "common.typ": *
#show: sheet
#mid[#big[PLANNING COMMITTEE]

*THURSDAY, 21 MARCH 2030 AT 7.00 PM* \ *COUNCIL CHAMBER, TOWN HALL, WOAD STREET, LONDON WC99 9JE*]
#cells((3cm, 1fr), [Enquiries to:], [Mabel Rue, Committee Services], [E-Mail:], [planningcommittee\@example.org], [Telephone:], [020 7946 0884])
*MEMBERS*

*Councillor Tamsin Poplar (Chair)* \ *Councillor Idris Brome (Vice-Chair)* \ *Councillors Yusra Harebell, Rosamund Plover, Basil Weld, Orla Myrtle-Pipit and Cleo Borage*

*SUBSTITUTE MEMBERS*

*Councillors Marisa Osier, Eamonn Tulip and Saffron Cress*

Issued on: Wednesday, 13 March 2030
#pagebreak()
#mid[*PLANNING COMMITTEE - 21 MARCH 2030*

*THERE ARE NO PRIVATE REPORTS*

*AGENDA*]
#cells((1.4cm, 1fr, 3cm), [], [], [*Wards*], [*1.*], [*APOLOGIES*], [],
[*2.*], [*DECLARATIONS OF ANY DISCLOSABLE PECUNIARY INTERESTS THAT MEMBERS HAVE IN THE APPLICATIONS BELOW*], [],
[*3.*], [*MINUTES*], [], [], [To approve the minutes of the meeting held on 22 February 2030.], [(Pages 7 - 14)],
[*4.*], [*PLANNING APPLICATIONS*], [(Pages 15 - 22)], [], [Report of the Executive Director Supporting Communities.], [],
[*4(1)*], [*31 COMFREY RISE, LONDON NW99 5BU*], [*Belsay*], [], [Application No: 2029/4241/P], [(Pages 23 - 110)],
[*4(2)*], [*160 MALLOW ROAD, LONDON NW99 4BS*], [*Gospel Elm*], [], [Application No: 2029/1193/P], [(Pages 111 - 204)],
[*5.*], [*ANY OTHER BUSINESS THAT THE CHAIR CONSIDERS URGENT*], [])
#mid[*AGENDA ENDS*]
The date of the next meeting will be Thursday, 18 April 2030 at 7.00 pm.
