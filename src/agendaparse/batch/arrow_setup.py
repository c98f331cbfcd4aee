"""Stop Arrow from importing pandas in the `batch` command and its child processes, which import this module at startup.

The first `pyarrow.array` of a process imports pandas, if it is installed, only to test whether its argument is a
Series. That takes a third of a child's startup time and memory. If the import fails, Arrow does not try again until a
data frame is asked for, so it is made to fail once.
"""

import sys

import pyarrow as pa


class _WithoutPandas:
    """An import hook that hides pandas."""

    def find_spec(self, name: str, *_: object) -> None:
        if name == "pandas":
            raise ModuleNotFoundError(name, name=name)


_hook = _WithoutPandas()
sys.meta_path.insert(0, _hook)
try:
    pa.array([])
finally:
    sys.meta_path.remove(_hook)
