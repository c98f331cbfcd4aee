#import "common.typ": *
#show: sheet
#mid[*ARDMORE AND NORTH LECALE BOROUGH COUNCIL*]
#align(right)[20 March 2030]
Dear Sir/Madam

You are hereby invited to attend a hybrid meeting (in person and via Zoom) of the Ardmore and North Lecale Borough Council which will be held at the City Hall on *Wednesday, 27 March 2030 commencing at 7.00pm.* Tea will be served in the Long Gallery from 6.15pm.

Yours faithfully

Ambrose Snipe \ Chief Executive
#mid[*A G E N D A*]
#cells((1.5cm, 1fr), [1.], [Prayer], [2.], [Apologies], [3.], [Minutes of Committees (Copies attached)], [3.1.], [Planning Committee dated 5 March 2030], [3.2.], [Corporate Services Committee dated 12 March 2030], [3.2.1.], [Matters Arising – Member Development Charter], [4.], [Requests for Deputation], [4.1.], [Sports Hub – Update (Correspondence attached)], [5.], [Sealing Documents])
*MEMBERSHIP OF ARDMORE AND NORTH LECALE BOROUGH COUNCIL*
#table(columns: (1fr, 1fr), [Alderman Fulmar], [Councillor Tormentil], [Alderman Wigeon], [Councillor Harebell (Mayor)], [Councillor Egret], [Councillor L Burdock])
