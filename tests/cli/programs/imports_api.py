"""A project's own test, whose module has the same name as one that `new app` writes."""
import api


def test_it():
    assert api.NAME == "ours"
