#import "common.typ": *
#show: sheet
#mid[#big[AGENDA]

*HEALTH REFORM AND PUBLIC HEALTH CABINET COMMITTEE*]
#cells((1fr, 2.5cm, 4cm), [*Tuesday, 5 March 2030, at 10.00 am*], [Ask for:], [*Dominic West*], [*Council Chamber, Sessions House, County Hall*], [Telephone:], [*01632 960188*])
*Membership (11)*
#cells((4.5cm, 1fr), [Conservative (6):], [Mrs L Game (Chair), Mr P Cole (Vice-Chairman), Mr D Beaney, Ms S Hamil, Mr J Meade and Vacancy], [Labour (2):], [Ms K Const and Ms K Grehan], [Green and Independent (2):], [Mr S R Camp and Jenni Hawk], [Church Representatives (2):], [Mr J Constant and Mr Q Roper])
#mid[*UNRESTRICTED ITEMS* \ _(During these items the meeting is likely to be open to the public)_]
#cells((1cm, 1fr), [1], [Introduction/Webcast announcement], [2], [Apologies and Substitutes], [3], [Minutes of the meeting held on 23 January 2030 (Pages 1 - 8)], [4], [30/00012 - Drug and Alcohol Services: Recommissioning of Treatment for Young People (Pages 9 - 30)], [5], [Work Programme (Pages 31 - 34)])
#mid[*EXEMPT ITEMS* \ _(At the time of preparing the agenda there were no exempt items.)_]
Ben Watt \ General Counsel
