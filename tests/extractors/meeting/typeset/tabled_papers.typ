#import "common.typ": *
#show: sheet
#mid[*LONDON BOROUGH OF EALDEN*

#big[TABLED PAPERS]

*Overview and Scrutiny Committee* \ *Thursday, 7 March 2030 at 7.00 pm*]
Please find attached the following paper for the above meeting.
#item("6.", "Call-in: Library Opening Hours")[Response of the Cabinet Member.]
Maud Rampion \ Chief Executive
