"""A value of any Arrow type."""

import datetime as dt

import pyarrow as pa

SAMPLES = {
    pa.types.is_string: "a/rows/0",
    pa.types.is_boolean: True,
    pa.types.is_integer: 3,
    pa.types.is_floating: 1.5,
    pa.types.is_date: dt.date(2031, 5, 7),
    pa.types.is_time: dt.time(19, 30),
    pa.types.is_timestamp: dt.datetime(2031, 5, 7, tzinfo=dt.UTC),
}


def sample_of(kind):
    if pa.types.is_struct(kind):
        return {field.name: sample_of(field.type) for field in kind}
    if pa.types.is_map(kind):
        return [(sample_of(kind.key_type), sample_of(kind.item_type))]
    if pa.types.is_nested(kind):
        return [sample_of(kind.value_type)] * 4
    return next(value for has_type, value in SAMPLES.items() if has_type(kind))
