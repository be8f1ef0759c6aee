"""The C part of the module `json`. Importing the rest would take longer than most of these programs run."""
import _json


class Options:
    strict, object_hook, object_pairs_hook = True, None, None
    parse_int, parse_float, parse_constant = int, float, float


scan = _json.make_scanner(Options)
encode = _json.make_encoder(None, None, _json.encode_basestring_ascii, None, ": ", ", ", False, False, True)


def loads(line):
    text = line if isinstance(line, str) else line.decode()
    try:
        value, end = scan(text, 0)
        if not text[end:].strip():
            return value
    except Exception:
        pass
    import json  # Only the whole module can describe an error.
    return json.loads(text)


def dumps(value):
    return "".join(encode(value, 0))
