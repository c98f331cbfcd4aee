#import "common.typ": *
#show: sheet
#big[Children and Young People Scrutiny Commission]

All Members of the Commission are requested to attend the meeting of the Commission to be held as follows

*Monday 11 March 2030* \ *7.00 pm* \ *Council Chamber, Town Hall*

*Contact:* \ Martin Brad \ 020 7946 0315

*Dawn Carter* \ *Interim Chief Executive, London Borough of Hackley*
#cells((2.7cm, 1fr), [*Members:*], [*Cllr Sophie Conn (Chair), Cllr Margaret Gord (Vice-Chair), Cllr Alastair Binnie-Lubb, Cllr Midnight Ross and Cllr Lee Laudat-Scott*], [*Co-optees:*], [*Andy Englis, Jo Macleo and Chanelle Paul*])
#mid[*Agenda* \ *ALL MEETINGS ARE OPEN TO THE PUBLIC*]
#item("1", "Apologies for Absence")
#item("2", "Urgent Items / Order of Business")
#item("3", "Childcare Sufficiency (19.05)", pages: "Pages 9 - 50")
#item("4", "Minutes of the Previous Meeting (21.15)", pages: "Pages 51 - 70")
#pagebreak()
#big[Access and Information]

*Advice to Members on Declaring Interests*

You will have a disclosable pecuniary interest in a matter if it:

i. relates to an interest that you have registered; \ ii. relates to an interest that should be registered; or \ iii. affects your well-being.

*1. Do you have a disclosable pecuniary interest in any matter on the agenda?*

*2. If you have a disclosable pecuniary interest you must:*

*3. Do you have any other non-pecuniary interest?*

*4. If you have other non-pecuniary interest you must:*

*5. Where can you get advice?*
