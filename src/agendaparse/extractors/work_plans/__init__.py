"""Work programmes and forward plans: meetings and the items planned for them.

The tables and lists of a paper go in, and `WorkPlan` models come out of `records`. Start at `label`.
"""
