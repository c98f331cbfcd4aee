"""Fixtures that the tests of `batch` share."""

import pytest

from tests.batch.samples import all_samples, shared_engine, use_shared_engine


@pytest.fixture(scope="session")
def samples():
    return all_samples()


@pytest.fixture(scope="session")
def engine():
    return shared_engine()


@pytest.fixture
def shared_workers(monkeypatch):
    use_shared_engine(monkeypatch)
