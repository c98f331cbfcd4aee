"""Set up the `agendaparse` logger. It is silent unless the application or `AGENDAPARSE_DEBUG` configures it."""

import logging
import os


def is_debugging() -> bool:
    """Whether `AGENDAPARSE_DEBUG` is set."""
    return bool(os.environ.get("AGENDAPARSE_DEBUG"))


def configure_logging() -> None:
    """Send the package's records to standard error when debugging, and otherwise only to the application's handlers."""
    logger = logging.getLogger("agendaparse")
    if not is_debugging():
        logger.addHandler(logging.NullHandler())
        return
    handler = logging.StreamHandler()
    handler.setFormatter(logging.Formatter("%(levelname)s %(name)s[%(process)d]: %(message)s"))
    logger.addHandler(handler)
    logger.setLevel(logging.DEBUG)
