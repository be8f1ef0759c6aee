"""Stopped processes, process descriptors, and a socket that does not exist."""
import os
import select
import signal
import socket
import subprocess
import time

from probe import MOMENT, attempt, probe


def state_of(child):
    with open(f"/proc/{child.pid}/stat") as file:
        return file.read().rpartition(")")[2].split()[0]


@probe
def a_stopped_child_does_not_run():
    child = subprocess.Popen(["cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
    child.send_signal(signal.SIGSTOP)
    yield os.waitpid(child.pid, os.WUNTRACED)[1], state_of(child)
    yield os.waitpid(child.pid, os.WUNTRACED | os.WNOHANG)
    child.stdin.write(b"x")
    yield select.select([child.stdout], [], [], MOMENT)[0] == []
    child.send_signal(signal.SIGCONT)
    yield os.waitid(os.P_PID, child.pid, os.WCONTINUED).si_code
    yield child.communicate()


@probe
def only_sigkill_ends_a_stopped_child():
    child = subprocess.Popen(["sleep", "60"])
    child.send_signal(signal.SIGSTOP)
    yield os.waitid(os.P_ALL, 0, os.WSTOPPED).si_status
    child.terminate()
    time.sleep(MOMENT)
    yield child.poll()
    child.kill()
    yield child.wait()


@probe
def a_process_stops_itself():
    child = subprocess.Popen(["sh", "-c", "kill -STOP $$; exit 7"])
    yield os.waitpid(child.pid, os.WUNTRACED)[1]
    child.send_signal(signal.SIGCONT)
    yield child.wait()


@probe
def a_descriptor_stands_for_its_process():
    child = subprocess.Popen(["sleep", "60"])
    descriptor = os.pidfd_open(child.pid)
    yield select.select([descriptor], [], [], 0)[0] == []
    signal.pidfd_send_signal(descriptor, signal.SIGTERM)
    yield select.select([descriptor], [], [], 9)[0] == [descriptor]
    result = os.waitid(os.P_PIDFD, descriptor, os.WEXITED)
    yield result.si_pid == child.pid, result.si_code, result.si_status
    yield attempt(signal.pidfd_send_signal, descriptor, signal.SIGTERM)


@probe
def a_missing_socket():
    yield attempt(socket.socket(socket.AF_UNIX).connect, "/no-such-folder/socket")
