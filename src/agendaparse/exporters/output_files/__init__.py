"""The files that a user names as output, in commands and methods alike.

`paths` checks a path before any work is done, and refuses a file that `existing` recognises as the user's. `writing`
then replaces the file atomically, after `backups` has copied one that may be a paper.
"""
