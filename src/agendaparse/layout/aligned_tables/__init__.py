"""Tables of which only the words are known: columns are the white that runs down between them."""
