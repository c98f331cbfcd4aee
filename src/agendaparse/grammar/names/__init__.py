"""Names of people, alone and in lists, with their titles, offices and jobs.

Start at `parse`. It splits a list at its separators (`split`), classifies each part as a person, an office or a post
(`segments`), and assembles the parts into people (`lists`). `attendees` adds the rules for attendance lists.
"""
