"""Tables that are tagged or drawn: their cells on each page, and their parts joined across pages."""
