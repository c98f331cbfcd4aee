"""`make archives`: check runs of one body's minutes against themselves and their printed text, without gold facts.

The printed text is read without agendaparse, so the patterns here are deliberately separate from its grammar.
Each measure yields its cases as the measure's name, whether the case is right, and the words to show if it is not.
"""
