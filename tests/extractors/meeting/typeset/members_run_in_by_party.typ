#import "common.typ": *
#show: sheet
#mid[#big[AGENDA]

*LEISURE, PARKS AND PUBLIC HEALTH CABINET COMMITTEE*]
#cells((1fr, 2.5cm, 4cm), [*Tuesday, 5 March 2030, at 10.00 am*], [Ask for:], [*Eluned Rue*], [*Council Chamber, Assize House, County Hall*], [Telephone:], [*01632 960188*])
*Membership (11)*
#cells((4.5cm, 1fr), [Conservative (6):], [Mrs E Tansy (Chair), Mr K Osier (Vice-Chairman), Mr E Fennel, Ms T Woad, Mr H Pipit and Vacancy], [Labour (2):], [Ms F Rusk and Ms E Burdock], [Green and Independent (2):], [Mr N F Avens and Elwyn Sloe], [Church Representatives (2):], [Mr H Dunnock and Mr C Teal])
#mid[*UNRESTRICTED ITEMS* \ _(The meeting is expected to be open to the public for these items)_]
#cells((1cm, 1fr), [1], [Introduction/Webcast announcement], [2], [Apologies and Substitutes], [3], [Minutes of the meeting held on 23 January 2030 (Pages 1 - 8)], [4], [30/00012 - Drug and Alcohol Services: Recommissioning of Treatment for Young People (Pages 9 - 30)], [5], [Work Programme (Pages 31 - 34)])
#mid[*EXEMPT ITEMS* \ _(When this agenda went to print there were no exempt items.)_]
Hugo Wren \ General Counsel
