import os


def test_total():
    assert os.environ["TOTAL"] == "3"
