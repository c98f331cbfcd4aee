"""`AgendaPack.to_frame` takes the name of a table or of a field."""

import pandas as pd
import pytest

from agendaparse import AgendaPack, UsageError, parse_text
from tests.support.corpus import parsed
from tools.folders import FIXTURES


@pytest.fixture(scope="module")
def pack():
    return parsed(FIXTURES / "packs/brackenshire-scrutiny/pack.pdf")


@pytest.mark.extended
@pytest.mark.parametrize("field", sorted(AgendaPack.model_fields.keys() - {"schema_version", "parts"}))
def test_each_field_has_a_flat_frame(pack, field):
    frame, value = pack.to_frame(field), getattr(pack, field)
    assert all(map(pd.api.types.is_scalar, frame.to_numpy().flat))
    if field == "work_plans":
        assert len(frame) == sum(len(entry.items) for plan in value for entry in plan.entries)
    elif part := {"minutes": "items", "rag_tables": "rows"}.get(field):
        assert len(frame) == sum(len(getattr(record, part)) for record in value)
    else:
        assert len(frame) == (len(value) if isinstance(value, tuple) else 1)


@pytest.mark.parametrize(("name", "column"), [("membership", "role"), ("meeting", "meeting_date")])
def test_an_empty_frame_has_its_columns(name, column):
    assert list(parse_text("A note.").to_frame(name)[column]) == []


def test_an_unknown_name_gets_the_main_tables(pack):
    with pytest.raises(UsageError, match=r"'councillors'.*\n.* 'members', .* 'attendance', "):
        pack.to_frame("councillors")
