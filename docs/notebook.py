"""Run the notebook and store its outputs in it: `python -m docs.notebook`."""

import shutil
import tempfile
from base64 import b64decode, b64encode
from io import BytesIO
from pathlib import Path

import nbformat
from nbclient import NotebookClient
from nbformat import NotebookNode
from PIL import Image

from fixtures import wexmere
from fixtures.archive import make

NOTEBOOK = Path(__file__).with_suffix(".ipynb")
MONITORING = Path(__file__).parents[1] / "fixtures/monitoring"
PACK = "fixtures/packs/brackenshire-scrutiny"


def run(folder: Path, *papers: Path, names: dict[str, str] | None = None) -> NotebookNode:
    """Run the notebook below a folder, on a copy of some folders of papers. A failing cell raises an error.

    `names` gives what to look up in those papers, in place of each name of the samples.
    """
    shutil.copytree(NOTEBOOK.parents[1] / PACK, folder / PACK)
    folder /= "docs"
    for source in papers:
        shutil.copytree(source, folder / "packs", dirs_exist_ok=True)
    notebook = nbformat.read(NOTEBOOK, as_version=4)
    for cell in notebook.cells:
        for sample, name in (names or {}).items():
            cell.source = cell.source.replace(sample, name)
    NotebookClient(notebook, timeout=300, record_timing=False, resources={"metadata": {"path": str(folder)}}).execute()
    for cell in notebook.cells:
        if cell.cell_type == "code":
            cell.outputs = [output for output in cell.outputs if output.output_type == "execute_result"]  # no progress
            for output in cell.outputs:
                best = next(form for form in ("text/html", "image/png", "text/plain") if form in output.data)
                shown = output.data[best]
                output.data = NotebookNode({best: _reduce_colours(shown) if best == "image/png" else shown})
    return notebook


def _reduce_colours(picture: str) -> str:
    """Quantise a base64 PNG to 64 colours, which makes it a fifth of the size."""
    file = BytesIO()
    Image.open(BytesIO(b64decode(picture))).convert("RGB").quantize(64).save(file, "png", optimize=True)
    return b64encode(file.getvalue()).decode()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        make(Path(scratch, "samples"))
        wexmere.make(Path(scratch, "wexmere"))
        folders = Path(scratch, "samples/larkholme"), MONITORING, Path(scratch, "wexmere")
        nbformat.write(run(Path(scratch), *folders), NOTEBOOK)
    print(f"{NOTEBOOK} ({NOTEBOOK.stat().st_size // 1024} kB)")
