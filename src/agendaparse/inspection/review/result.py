"""The review page as a value."""

import os
from html import escape
from pathlib import Path

from agendaparse.exporters.output_files.paths import check_output
from agendaparse.exporters.output_files.writing import save_output
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.paths import expand_home

MAX_EMBEDDED_CHARS = 5_000_000  # a notebook stores what it shows, and a larger output makes it slow to save
_FRAME = (
    'title="Review page" sandbox="allow-scripts allow-downloads allow-modals" allow="clipboard-write" '
    'style="width: 100%; height: 640px; border: 1px solid #888; box-sizing: border-box; background: white"'
)


class ReviewPage(str):
    """The HTML of a review page. A notebook shows the page itself, and a prompt a short note."""

    __slots__ = ()

    @checks_types()
    def save(self, path: str | os.PathLike[str]) -> Path:
        """Write the page to a file, which is replaced if it exists, and return its path."""
        file = Path(expand_home(path))
        check_output(file, "html")
        save_output(file, self.encode())
        return file

    def __repr__(self) -> str:
        """Return its size, and how to open it."""
        return f"<{self._note()}>"

    def _note(self) -> str:
        return f'Review page of {len(self) // 1000:,} kB. To open it in a browser, first call .save("review.html")'

    def _repr_html_(self) -> str:
        if len(self) > MAX_EMBEDDED_CHARS:
            return f"<p>Too large to show here: {escape(self._note())}.</p>"
        return f'<iframe {_FRAME} srcdoc="{escape(self)}"></iframe><p>{escape(self._note())}.</p>'
