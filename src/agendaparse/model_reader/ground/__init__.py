"""Grounding: from the pointers of an answer to cited records whose values are cut from the document."""
