"""The cells of a notebook that uses plain pandas, as written for version 0.9.0."""

import sys

import pandas as pd

import agendaparse

pack = agendaparse.parse(sys.argv[1])
actions = pack.rag_frame()
assert actions.groupby("status").size().to_dict() == {"amber": 1, "green": 2, "red": 1}
assert actions.query("status == 'red'").title.tolist() == ["Dredge the channel"]

frames = [actions, pack.rag_frame(tidy=True), *(table.to_frame() for table in pack.rag_tables)]
frames += [pack.to_frame("decisions"), pack.to_frame("attendance", tidy=True)]
for frame in frames:
    assert len(pd.concat([frame, frame]).drop_duplicates()) == len(frame) > 0
    assert len(frame.merge(frame)) == len(frame)
    assert frame.nunique().max() == len(frame)
    frame.to_csv("frame.csv")
    frame.to_excel("frame.xlsx")
    frame.to_json("frame.json", date_format="iso")
    frame.to_parquet("frame.parquet")
    assert pd.read_parquet("frame.parquet").shape == frame.shape
