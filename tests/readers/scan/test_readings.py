"""A reading is remembered for one file, and no later change to it reaches the copy."""

from concurrent.futures import Future

from agendaparse.document import Box, Page
from agendaparse.readers.scan.readings import recall, remember, remembering_readings

SCAN = (1, None)


def done(page):
    future = Future()
    future.set_result((page, []))
    return future


def test_each_use_gets_the_reading_as_it_was():
    page = Page(1, 595, 842)
    with remembering_readings():
        remember(SCAN, done(page))
        page.width = 1
        recall(SCAN).result()[0].height = 1
        assert recall(SCAN).result() == (Page(1, 595, 842), [])
        assert recall((1, Box(0, 0, 90, 30))) is None


def test_the_next_file_gets_none():
    with remembering_readings():
        remember(SCAN, done(Page(1, 595, 842)))
    remember(SCAN, done(Page(1, 595, 842)))
    with remembering_readings():
        assert recall(SCAN) is None


def test_a_failure_is_not_remembered():
    failed = Future()
    failed.set_exception(OSError())
    with remembering_readings():
        remember(SCAN, failed)
        assert recall(SCAN) is None
