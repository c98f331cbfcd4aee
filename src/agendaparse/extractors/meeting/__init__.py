"""The meeting that a front sheet announces: its council, committee, date, venue and contacts.

The papers of a front sheet go in, and a `Meeting` comes out of `records`. Start at `label`, which also has the agenda
and the membership labelled.
"""
