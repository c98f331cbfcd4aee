"""The wording of actions: those with a cue or in a table, and tasks in ordinary sentences (`task_*`)."""
