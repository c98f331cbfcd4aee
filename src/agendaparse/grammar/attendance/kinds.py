"""The roles and classes that the grammar returns. They are apart from it so that the models can import them quickly."""

from typing import Literal

MemberRole = Literal["chair", "vice_chair", "member", "substitute", "co_opted", "ex_officio"]
"""A member's role on the committee."""

InterestKind = Literal[
    "pecuniary", "prejudicial", "personal", "non_pecuniary", "registrable", "non_registrable", "other"
]
"""The printed class of an interest. "Financial" is `pecuniary`, and "personal and prejudicial" is `prejudicial`."""
