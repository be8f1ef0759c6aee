def test_adds(tmp_path):
    (tmp_path / "sum").write_text(str(1 + 1))
    assert (tmp_path / "sum").read_text() == "2"
