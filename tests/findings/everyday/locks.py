"""A handler of Python's logging takes two of its locks in one order, and a reload in the other."""
import logging
import logging.config

from web import FIXED, serve


class Shipper(logging.Handler):
    def emit(self, record):
        if not FIXED:
            logging.getLogger("http")


def configure():
    logging.config.dictConfig({
        "version": 1,
        "disable_existing_loggers": False,
        "handlers": {"h": {"()": Shipper}},
        "root": {"handlers": ["h"], "level": "INFO"},
    })


def handle(method, what, name):
    if what == "reload":
        configure()
    else:
        logging.info("order %s", name)
    return 200, "ok"


configure()
serve(handle)
