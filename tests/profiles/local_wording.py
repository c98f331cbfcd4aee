"""Minutes whose wording needs a profile."""

MINUTES = b"""# Hazelmoor District Council

## Minutes of the Cabinet held on 4 March 2031

Roll of the day: Councillors Ann Ash, Bo Elm and Cy Fir

### 1. Allotments

ORDAINED that the rents be frozen.

### 2. Parks

ORDAINED that the gates be painted.
"""
