#import "common.typ": *
#show: sheet
#big[NOTICE OF MEETING]

#mid(big[CHILDREN AND YOUNG PEOPLE'S SCRUTINY PANEL])

*Monday, 26th February, 2030, 7.00 pm - Edwin Teal House, 118 Mill Road, N99 8JZ (watch the live meeting here, watch the recording here)*

*Councillors:* Tobiah Tansy (Chair), Suki Vetch, Ada Egret, Zora Linnet, Lorna Bittern and Maud Snipe

*Co-optees/Non Voting Members:* Gwyneth Brome (Church representative), Eluned Gorse (Church representative) and Marisa Avens (Harringay SEND Parent Carer Forum)

*Quorum:* 3
#item("1.", "FILMING AT MEETINGS")[#lorem(40)]
#item("2.", "APOLOGIES FOR ABSENCE")
#item("3.", "DECLARATIONS OF INTEREST")[A member with an interest:

(i) must disclose the interest at the start of the meeting, and \ (ii) may not take part in any vote on the matter.]
#item("4.", "MINUTES (PAGES 1 - 8)")[To approve the minutes of the previous meeting.]
#item("5.", "EXAM AND TEST RESULTS FOR PRIMARY AND SECONDARY SCHOOLS 2029 (PAGES 9 - 36)")
#item("6.", "DATES OF FUTURE MEETINGS")[2 July 2030 \ 9 September 2030]
Eli Cress, Principal Scrutiny Officer \ Tel – 020 7946 0921

Eamonn Rusk \ Head of Legal & Governance (Monitoring Officer)

Friday, 16 February 2030
