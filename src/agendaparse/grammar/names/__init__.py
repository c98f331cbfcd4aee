"""Names of people, alone and in lists, with their titles, offices and jobs.

Start at `parse`. It splits a list into entries (`split`, and `boundaries` where no comma shows them), classifies each
as a person, an office or a post (`segments`), and assembles them into people (`lists`). A surprise costs at most its
own entry. `attendees` adds the rules for attendance lists, and `words` has the one list of posts.
"""
