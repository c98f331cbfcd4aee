"""Install commands for the optional dependencies, as error messages give them.

The commands name the dependencies themselves. agendaparse is not on PyPI, so a command with its name could fetch
someone else's package.
"""

from __future__ import annotations

_ARCHIVE = ("duckdb>=2", "fsspec>=2024.6", "psutil>=5.9", "pyarrow>=17")
EXTRAS: dict[str, tuple[str, ...]] = {
    "archive": _ARCHIVE,
    "dask": (*_ARCHIVE, "distributed>=2024.8"),
    "ray": (*_ARCHIVE, "ray>=2.30"),
    "s3": (*_ARCHIVE, "s3fs>=2024.6"),
    "gcs": (*_ARCHIVE, "gcsfs>=2024.6"),
    "azure": (*_ARCHIVE, "adlfs>=2024.4"),
    "http": (*_ARCHIVE, "aiohttp>=3.9", "tenacity>=8.3"),
    "excel": ("openpyxl>=3.1",),
    "pandas": ("pandas>=2.2.2",),
    "polars": ("polars>=1",),
    "inspect": ("pillow>=10",),
    "camelot": ("camelot-py>=2.0",),
    "plots": ("matplotlib>=3.9",),
    "model": ("openai>=2", "platformdirs>=4"),
    "ocr": ("numpy>=2", "opencv-python-headless>=4.11"),
}
"""The requirements of each extra, as in pyproject.toml."""


def install_command(extra: str) -> str:
    """Return the shell command that installs an extra's requirements: `pip install "openpyxl>=3.1"`."""
    return "pip install " + " ".join(f'"{requirement}"' for requirement in EXTRAS[extra])
