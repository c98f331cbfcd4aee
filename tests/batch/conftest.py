"""Fixtures that the tests of `batch` share. They import late, because this file must load without any extra."""

import pytest


@pytest.fixture(scope="session")
def samples():
    from tests.batch.samples import all_samples

    return all_samples()


@pytest.fixture(scope="session")
def engine():
    from tests.batch.samples import shared_engine

    return shared_engine()


@pytest.fixture
def shared_workers(monkeypatch):
    from tests.batch.samples import use_shared_engine

    use_shared_engine(monkeypatch)
