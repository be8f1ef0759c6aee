#!/usr/bin/env python3
"""Holds a dialog with a command on a pseudo-terminal, prints all of it, and exits with the command's code.

    ./dialogs.py FUNCTION COMMAND...
"""
import os
import pty
import re
import signal
import sys
import termios
from pathlib import Path

CTRL_A, CTRL_C, CTRL_D, ARROW_UP, ENTER = "\x01", "\x03", "\x04", "\x1b[A", "\r"
END_OF_PROMPT = "s) "


class Terminal:
    def __init__(self, command):
        self.unread = b""
        self.child, self.master = pty.fork()
        if self.child == 0:
            termios.tcsetwinsize(0, (24, 80))
            for number in signal.SIGINT, signal.SIGPIPE, signal.SIGXFSZ:
                signal.signal(number, signal.SIG_DFL)
            os.execvpe(command[0], command, os.environ | {"TERM": "xterm"})

    def read_more(self):
        try:
            received = os.read(self.master, 4096)
        except OSError:  # The command has closed the terminal.
            return False
        os.write(1, received)
        self.unread += received
        return bool(received)

    def until(self, text=END_OF_PROMPT):
        """Returns the output before this text."""
        while text.encode() not in self.unread:
            assert self.read_more(), f"the command ended before it printed {text!r}"
        seen, _, self.unread = self.unread.partition(text.encode())
        return seen.decode(errors="replace")

    def press(self, keys):
        os.write(self.master, keys.encode())

    def enter(self, line, until=END_OF_PROMPT):
        self.press(line + ENTER)
        return self.until(until)

    def exit_code(self):
        while self.read_more():
            pass
        return os.waitstatus_to_exitcode(os.waitpid(self.child, 0)[1])


def find_the_lost_order(terminal):
    order = os.environ["ORDER"]
    greeting = terminal.until()
    assert "FAIL" in greeting and "] running" in greeting
    accepted = terminal.enter(f"goto log accepted order {order}")
    time, node = re.search(r"([0-9.]+s) (api-.) accepted order", accepted).groups()
    assert "just before fault 1" in terminal.enter("goto fault 1")

    query = f"{node} python3 -S /project/find_order.py {order}"
    # This line is wider than the terminal, and Ctrl-A moves to its start.
    assert f"[({order}, 0)]" in terminal.enter(query.ljust(120) + CTRL_A + "on ")
    assert f"The result changes at {time}" in terminal.enter(f"when {query}", until="What happened then")
    terminal.until()
    assert "PASS" in terminal.enter("omit 1")
    terminal.press(CTRL_D)


def make_mistakes(terminal):
    terminal.until("(3.000000s) ")
    assert "did you mean 'log'?" in terminal.enter("lgo")
    terminal.enter("on n1 while sleep 0.001; do echo $((6 * 7)); done", until="42")
    terminal.press(CTRL_C)
    assert "cancelled" in terminal.until("(3.000000s) ")
    terminal.enter("forward 1")
    assert "counted 31 so far" in terminal.enter(ARROW_UP)
    terminal.press("quit" + ENTER)


def list_the_nodes(terminal):
    terminal.until("(0.100000s) ")
    assert "n3" in terminal.enter("nodes", until="(0.100000s) ")
    terminal.press(CTRL_D)


def change_the_word(terminal):
    terminal.until()
    Path("word").write_text("another\n")
    assert "did not repeat" in terminal.enter("on n1 true")
    terminal.press(CTRL_D)


def main(dialog, *command):
    terminal = Terminal(command)
    globals()[dialog](terminal)
    return terminal.exit_code()


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
