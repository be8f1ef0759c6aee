"""Tests of tools/python/seedbed_adapter.py: what each way of ending an operation is reported as."""
import io
import json
import socket
import unittest
from unittest import mock

from seedbed_adapter import Refused, serve

ADD = {"type": "add", "element": 7}
CAS = {"type": "cas", "key": 1, "from": -(2**63), "to": 5}
READ = {"type": "read"}


class LibraryError(Exception):
    pass


class AdapterTest(unittest.TestCase):
    def responses(self, requests, outcomes, nodes=None):
        """Each call of the adapter, including its constructor, returns or raises the next outcome."""
        calls = self.calls = []
        outcomes = iter(outcomes)

        def call(*what):
            calls.append(what)
            print("this is not a response")
            outcome = next(outcomes)
            if isinstance(outcome, Exception):
                raise outcome
            return outcome

        class Client:
            def __init__(self, node):
                call("connect", node)

            def __getattr__(self, name):
                return lambda *arguments: call(name, *arguments)

            def close(self):
                calls.append(("close",))

        lines = [json.dumps({"src": "c1", "dest": node, "body": {**request, "msg_id": i}}) + "\n"
                 for i, (request, node) in enumerate(zip(requests, nodes or ["n1"] * len(requests)))]
        output = io.StringIO()
        with mock.patch.multiple("sys", stdin=lines, stdout=output, stderr=io.StringIO()):
            serve(Client, errors=(LibraryError,))
        bodies = [json.loads(line)["body"] for line in output.getvalue().splitlines()]
        self.assertEqual([body.pop("in_reply_to") for body in bodies], list(range(len(requests))))
        return [body.get("code", body) for body in bodies]

    def test_results(self):
        self.assertEqual(self.responses([ADD, READ, CAS, CAS], [None, None, [7], True, False]),
                         [{"type": "add_ok"}, {"type": "read_ok", "value": [7]}, {"type": "cas_ok"}, 22])
        self.assertEqual(self.calls[1:4], [("add", 7), ("read",), ("cas", 1, None, 5)])
        self.assertEqual(socket.getdefaulttimeout(), 1)

    def test_a_failure_after_connecting_is_unknown_and_replaces_the_connection(self):
        for error in (socket.timeout(), ConnectionRefusedError(), EOFError(), LibraryError()):
            self.assertEqual(self.responses([ADD, ADD], [None, error, None, None]), [13, {"type": "add_ok"}])
            self.assertEqual([call[0] for call in self.calls], ["connect", "add", "close", "connect", "add"])

    def test_only_a_refusal_or_a_failed_connection_is_definite(self):
        self.assertEqual(self.responses([ADD, ADD], [socket.timeout(), None, Refused()]), [11, 11])

    def test_each_node_has_its_own_connection(self):
        self.responses([ADD] * 3, [None] * 5, nodes=["n1", "n2", "n1"])
        self.assertEqual([call[1] for call in self.calls if call[0] == "connect"], ["n1", "n2"])

    def test_bugs_of_the_adapter_are_not_hidden(self):
        self.assertRaises(NameError, self.responses, [ADD], [NameError()])
        self.assertRaises(KeyError, self.responses, [ADD], [None, KeyError()])
        self.assertRaises(TypeError, self.responses, [CAS], [None, None])
        self.assertRaises(TypeError, self.responses, [ADD], [None, False])


unittest.main()
