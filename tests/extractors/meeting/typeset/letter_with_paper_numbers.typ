#import "common.typ": *
#show: sheet
#cells((1fr, 7cm), [*WANDLE BOROUGH COUNCIL*], [Chief Executive's Group \ Town Hall, High Street \ London SW99 2PU

Date: 19th February 2030])
For further information on this agenda, please contact the Committee Secretary: Ida Dill on 020 7946 0006

*FINANCE COMMITTEE - THURSDAY, 28TH FEBRUARY, 2030 AT 7.30 P.M.* \ *THE TOWN HALL (ROOM 123), WANDLE, SW99 2PU*

*Members of the Committee:*

Councillor Tormentil (Chair); Councillor Foxglove (Deputy Chair); Councillors Harebell, Rampion, Borage, Mrs. Siskin, Rushes, Burdock and Bilberry-Lovage.

#mid[*AGENDA*]
#cells((1.2cm, 1fr, 3cm), [*1.*], [*Minutes - 24th January 2030*], [(Pages 3 - 12)], [], [To confirm and sign the minutes as a correct record.], [],
[*2.*], [*Declarations of Interests*], [], [*3.*], [*Council Tax Requirement and Budget (Paper No. 30-81)*], [(Pages 13 - 120)], [], [Report by the Executive Director of Finance. (Attached)], [],
[*4.*], [*Treasury Policy (Paper No. 30-82)*], [(Pages 121 - 140)], [*5.*], [*Exclusion of the Public*], [])
