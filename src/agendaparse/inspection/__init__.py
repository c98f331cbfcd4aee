"""See why a result is wrong: the evidence for a value, the review page, and the checks of many results."""
