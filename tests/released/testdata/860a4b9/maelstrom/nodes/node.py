"""What the programs beside it share: messages in and out, requests to others, and timers."""
import json
import sys
import threading
import time


class Node:
    def __init__(self):
        self.id = None
        self.others = []
        self.lock = threading.RLock()
        self._handlers = {}
        self._waiting = {}
        self._last_id = 0

    def on(self, kind):
        """Decorates the function that handles messages of this type."""
        def add(handler):
            self._handlers[kind] = handler
            return handler
        return add

    def send(self, to, body):
        print(json.dumps({"src": self.id, "dest": to, "body": body}), flush=True)

    def reply(self, message, body):
        self.send(message["src"], {**body, "in_reply_to": message["body"]["msg_id"]})

    def ask(self, to, body, then):
        """Sends a request; `then(body)` is called with the answer, if there is one."""
        self._last_id += 1
        self._waiting[self._last_id] = then
        self.send(to, {**body, "msg_id": self._last_id})

    def every(self, seconds, action):
        def repeat():
            while True:
                time.sleep(seconds)
                with self.lock:
                    action()
        threading.Thread(target=repeat, daemon=True).start()

    def run(self):
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            with self.lock:
                if body["type"] == "init":
                    self.id = body["node_id"]
                    self.others = [n for n in body["node_ids"] if n != self.id]
                    if "init" in self._handlers:
                        self._handlers["init"](message)
                    self.reply(message, {"type": "init_ok"})
                elif "in_reply_to" in body:
                    then = self._waiting.pop(body["in_reply_to"], None)
                    if then:
                        then(body)
                else:
                    self._handlers[body["type"]](message)
