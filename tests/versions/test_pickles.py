"""Every public class loads the pickles of earlier releases, with a value for each of today's fields."""

import pickle
import pkgutil

import pytest

from agendaparse.archive.query.tables import TableReader
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.batch.removal import Removal
from tests.versions.pickles import pickled_fields, public_classes, recorded


class Pickled:
    """Pickles as an instance of a class did when it had only these fields. The value of each is its name."""

    def __init__(self, kind, form, names):
        self.kind, self.form, self.names = kind, form, names

    def __reduce__(self):
        if self.form == "tuple":
            return self.kind, tuple(self.names)
        values = {name: name for name in self.names}
        if self.form == "model":
            values |= {name: () for name in self.names if self.kind.model_fields[name].default == ()}
        states = {
            "list": self.names,
            "dict": values,
            "slots": (None, values),
            "model": {"__dict__": values, "__pydantic_fields_set__": set(values), "__pydantic_extra__": None},
        }
        return object.__new__, (self.kind,), states[self.form]


@pytest.mark.parametrize("line", recorded(), ids=lambda line: line.split()[0].partition(":")[2])
def test_an_old_pickle_has_every_field(line):
    path, form, *names = line.split()
    kind = pkgutil.resolve_name(path)
    loaded = pickle.loads(pickle.dumps(Pickled(kind, form, names)))
    assert [name for name in pickled_fields(kind)[1:] if not hasattr(loaded, name)] == []
    assert [name for name in names if getattr(loaded, name) not in (name, ())] == []


def test_every_public_class_is_recorded():
    paths = {f"{kind.__module__}:{kind.__name__}" for kind in public_classes() if pickled_fields(kind)}
    assert paths <= {line.split()[0] for line in recorded()}, "run `python -m tests.versions.pickles`"


def test_an_old_and_empty_removal_prints():
    assert str(pickle.loads(pickle.dumps(Pickled(Removal, "list", [()] * 7)))) == "The removal deletes no paper."


def test_a_table_that_was_read_before_it_was_pickled_has_todays_columns(tmp_path):
    rows = TableReader("rag_rows", load_catalogue(open_store(tmp_path, create=True)))
    vars(rows)["dataset"] = "the dataset of an earlier release"
    assert tuple(pickle.loads(pickle.dumps(rows)).to_arrow().column_names) == rows.columns
