"""Match the agenda, minutes, reports and appendices of one meeting to its items of business.

`parse([files])` and the archive both call `match_meeting`. It is a pure function of the parsed files, and its result
does not depend on their order.

`names` decides which names are one council or committee, and `people` which are one person.
"""
