#import "common.typ": *
#show: sheet
#big[Stroudley District Council]

#big[Community Services Committee]

Thursday 14 March 2030 at 7.00 pm in the Council Chamber, Sedge Mill

*Committee membership* \ Cleo Tarn (Chair), Gwyneth Foxglove (Vice-Chair), Bryony Fulmar, Eamonn Gorse and Dougal Sedge

*Agenda*

*Apologies for absence*

*Minutes of the last meeting* #box(width: 1fr, repeat[.]) 3

*Play area strategy* #box(width: 1fr, repeat[.]) 9

*Leisure centre fees 2030* #box(width: 1fr, repeat[.]) 27

*Work programme* #box(width: 1fr, repeat[.]) 41
