"""MkDocs hooks that add the home page and the API reference.

These pages are generated so that every Markdown file in the repository reads well without MkDocs.
"""

import inspect
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

import agendaparse
from agendaparse import models

README = Path(__file__).parents[1] / "README.md"
QUERY_CLASSES = (
    "search.SearchResults", "search.ItemHits", "search.Hit",
    "meetings.ArchivedMeeting", "meeting_lists.ArchivedMeetings", "meetings.MeetingDocument", "tables.Tables",
    "tables.TableReader", "people.ArchivedPerson", "people.Mention", "history.RagHistory", "history.RagPoint",
    "persons.AttendanceRate", "persons.DeclaredInterest", "timeline.Timeline", "timeline.TimelineEvent",
)  # fmt: skip
LINK = re.compile(r"(!?\[([^\]]*)\])\(([^)#:]+)(#[^)]*)?\)")  # a link to another file of the repository


def reference_pages() -> dict[str, list[str]]:
    """Map the title of each page of the reference to the objects that it documents."""
    public = [getattr(agendaparse, name) for name in agendaparse.__all__]
    classes = [one for one in public if inspect.isclass(one) and one is not models.AgendaPack]

    return {
        "Functions": [*(path_of(one) for one in public if inspect.isfunction(one))],
        "Models": [path_of(one) for one in (models.AgendaPack, *classes) if not issubclass(one, Exception)],
        "Archives": [
            "agendaparse.batch.run.Summary",
            "agendaparse.archive.reader.Archive",
            *(f"agendaparse.archive.query.{name}" for name in QUERY_CLASSES),
        ],
        "Plots": ["agendaparse.display.plots.plot_rag_bars", "agendaparse.display.plots.plot_status_timeline"],
        "Errors": [path_of(one) for one in classes if issubclass(one, Exception)],
    }


def path_of(thing: type) -> str:
    return f"{thing.__module__}.{thing.__qualname__}"


def on_files(files: Files, config: MkDocsConfig) -> Files:
    search_guide = files.src_uris["search.md"]
    search_guide.dest_uri = "archive-search.html"  # the theme shows the site's search results in search.html
    home = README.read_text("utf8").replace("](docs/", "](").replace('="docs/', '="')
    files.append(File.generated(config, "index.md", content=home))
    for title, paths in reference_pages().items():
        content = "\n\n".join([f"# {title}", *(f"::: {path}" for path in paths)])
        files.append(File.generated(config, f"reference/{title.lower()}.md", content=content))
    return files


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """Replace links to files of the repository that are not part of the site by their text."""
    folder = README.parent if page.file.src_uri == "index.md" else (README.parent / "docs" / page.file.src_uri).parent

    def replace(link: re.Match[str]) -> str:
        target = (folder / link[3]).resolve()
        return link[2] if target.exists() and not target.is_relative_to(README.parent / "docs") else link[0]

    return LINK.sub(replace, markdown)
