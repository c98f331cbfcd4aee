#import "common.typ": *
#show: sheet
#big[Children and Young People Scrutiny Commission]

All Members of the Commission are asked to attend its next meeting, which will be held as shown below

*Monday 11 March 2030* \ *7.00 pm* \ *Council Chamber, Town Hall*

*Contact:* \ Odette Aspen \ 020 7946 0315

*Una Linnet* \ *Interim Chief Executive, London Borough of Hackley*
#cells((2.7cm, 1fr), [*Members:*], [*Cllr Eluned Vetch (Chair), Cllr Ambrose Pipit (Vice-Chair), Cllr Leopold Lovage-Sloe, Cllr Cordula Tansy and Cllr Cleo Brome-Avens*], [*Co-optees:*], [*Greta Teasel, Nia Comfrey and Perpetua Thyme*])
#mid[*Agenda* \ *ALL MEETINGS ARE OPEN TO THE PUBLIC*]
#item("1", "Apologies for Absence")
#item("2", "Urgent Items / Order of Business")
#item("3", "Childcare Sufficiency (19.05)", pages: "Pages 9 - 50")
#item("4", "Minutes of the Previous Meeting (21.15)", pages: "Pages 51 - 70")
#pagebreak()
#big[Access and Information]

*Advice to Members on Declaring Interests*

A matter involves a disclosable pecuniary interest when it:

i. relates to an interest that you have registered; \ ii. relates to an interest that should be registered; or \ iii. affects your well-being.

*1. Does any item affect a disclosable pecuniary interest of yours?*

*2. If it does, you must take the following steps:*

*3. Does any item affect another of your interests?*

*4. If it does, you should do the following:*

*5. Where can you get advice?*
