"""Minutes that pass the checks, and minutes that do not."""

MINUTES = """# Alderwick District Council
## Minutes of the Parks Committee held on 4 June 2031

Present: Councillors A Birch (Chair), B Cole and C Dunn

## 1. Apologies
There were none.

## 2. Trees
It was proposed by Councillor Cole and seconded by Councillor Dunn.

RESOLVED that a lime be planted.
"""
UNDATED = MINUTES.replace(" held on 4 June 2031", "")
