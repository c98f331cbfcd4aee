"""The full text of a pack, divided by meeting and item. It needs only the models, so it works on stored packs."""
