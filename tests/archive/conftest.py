"""The small archive, made once for all tests that only read it."""

import pytest

import agendaparse


@pytest.fixture(scope="session")
def folder(tmp_path_factory: pytest.TempPathFactory) -> str:
    from tests.archive import small  # needs the extra `archive`, and this file must load without it

    path = tmp_path_factory.mktemp("small") / "archive"
    small.write(path)
    return str(path)


@pytest.fixture(scope="session")
def archive(folder: str):
    with agendaparse.open_archive(folder) as opened:
        yield opened
