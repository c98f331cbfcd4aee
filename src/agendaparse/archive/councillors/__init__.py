"""The user's list of councillors: reading it, keeping it, and matching it with the people in the papers."""
