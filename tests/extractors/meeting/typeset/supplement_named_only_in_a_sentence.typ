#import "common.typ": *
#show: sheet
#mid[#big[Council]

Wednesday 20 March 2030 at 7.30 pm]
Further to the agenda already issued, the following documents are now available.
#item("9", "Members' Questions", pages: "Pages 3 - 28")
#item("10a", "Motion: Fair Funding", pages: "Pages 29 - 30")
#item("10c", "Motion: Clean Air", pages: "Pages 31 - 34")
#item("14", "Changes to Committee Memberships", pages: "Pages 35 - 36")
Democratic Services, 020 7946 0001
