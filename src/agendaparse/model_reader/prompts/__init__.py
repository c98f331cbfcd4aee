"""The instructions in a request. They state the rulings of the data model, so that both readers mean the same."""

from importlib.resources import files


def _read(name: str) -> str:
    return files(__name__).joinpath(f"{name}.md").read_text("utf8")


PAPER, STARTS = (_read(name).replace("{pointers}\n", _read("pointers")) for name in ("paper", "starts"))
CUT_REPORT = f"{PAPER}\n{_read('cut_report')}"
LATER_PART = f"{PAPER}\n{_read('later_part')}"
