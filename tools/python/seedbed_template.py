"""Starts a test command in Python many times for the cost of one interpreter. Only Seedbed runs this.

It imports the standard modules with which the script begins, and then forks for each invocation. The
tracer makes each child a job of its own: see `JobOptions::parent` in sim/programs/tracer/running_program.h.
"""
import ast
import os
import signal
import sys
import types
from importlib.machinery import PathFinder, SourceFileLoader

# Importing these has no effect outside the process, and starts no thread. The module
# `random` takes a new seed after a fork.
SHARED = set("""__future__ argparse asyncio base64 collections contextlib csv dataclasses datetime decimal
    enum functools hashlib http io itertools json logging math os pathlib queue random re select shutil
    socket sqlite3 ssl string struct subprocess sys tempfile threading time typing urllib uuid""".split())


def leading_imports(source: bytes) -> list[str]:
    """Any other statement, or another module, may change what a later import does."""
    names: list[str] = []
    for statement in ast.parse(source).body:
        if isinstance(statement, ast.Import):
            more = [alias.name for alias in statement.names]
        elif isinstance(statement, ast.ImportFrom) and statement.level == 0:
            more = [statement.module or ""]
        elif isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant):
            continue
        else:
            break
        tops = [name.partition(".")[0] for name in more]
        if any(top not in SHARED or PathFinder.find_spec(top, sys.path[:1]) for top in tops):
            break
        names += more
    return names


def fork_for_each_job() -> None:
    """It returns only in a child."""
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGRTMIN])
    # gc.freeze() would save time, but a child would then not close all of its files at its exit.
    os.write(1, b"seedbed: the template is ready\n")
    while True:
        job = signal.sigwaitinfo([signal.SIGRTMIN]).si_errno
        if os.fork() == 0:
            break
    os.setpgid(0, 0)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    log = os.open(f"/.seedbed/job-{job}", os.O_WRONLY | os.O_APPEND)
    os.dup2(log, 1)
    os.dup2(log, 2)
    os.close(log)


def main() -> None:
    del sys.argv[0]
    script = sys.argv[0]
    if sys.path[0] != os.path.dirname(__file__):
        return  # An option of the interpreter keeps the script's folder off the path.
    sys.path[0] = os.path.dirname(os.path.realpath(script))
    if any(PathFinder.find_spec(name, sys.path[:1]) for name in sys.modules if "." not in name):
        return  # The script has its own version of a module that is already loaded.
    loader = SourceFileLoader("__main__", script)
    for name in leading_imports(loader.get_data(script)):
        __import__(name)
    fork_for_each_job()
    module = sys.modules["__main__"] = types.ModuleType("__main__")
    vars(module).update(__file__=script, __loader__=loader, __builtins__=sys.modules["builtins"],
                        __annotations__={}, __cached__=None)
    try:
        exec(compile(loader.get_data(script), script, "exec"), vars(module))
    except Exception as error:
        frames = error.__traceback__ and error.__traceback__.tb_next
        sys.excepthook(type(error), error.with_traceback(frames), frames)
        sys.exit(1)


main()
