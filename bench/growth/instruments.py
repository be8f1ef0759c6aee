"""Compiles the small C programs that take the measurements."""
import os
import subprocess
from pathlib import Path

SOURCES = Path(__file__).resolve().parent


def compile_c(source: str, target: Path, *flags: str) -> Path:
    subprocess.run([os.environ.get("CC", "gcc"), "-std=gnu23", "-O2", SOURCES / source, "-o", target, *flags],
                   check=True)
    return target


def valgrind_package(option: str) -> str:
    return subprocess.check_output(["pkg-config", option, "valgrind"], text=True).strip()


def build_usage(folder: Path) -> Path:
    return compile_c("usage.c", folder / "usage")


def build_preload(name: str, folder: Path) -> Path:
    return compile_c(f"{name}.c", folder / f"{name}.so", "-shared", "-fPIC",
                     *valgrind_package("--cflags").split())


def build_count_tool(folder: Path) -> None:
    """Makes the folder a VALGRIND_LIB with the tool `count`."""
    architecture, prefix, address = (valgrind_package(f"--variable={name}")
                                     for name in ("arch", "prefix", "valt_load_address"))
    compile_c("count_tool.c", folder / f"count-{architecture}-linux",
              f"-DVGA_{architecture}", "-DVGO_linux", f"-DVGP_{architecture}_linux",
              "-fno-stack-protector", "-fno-builtin", "-static", "-nostdlib", "-u", "_start",
              f"-Wl,-Ttext-segment={address}",
              *valgrind_package("--cflags").split(), *valgrind_package("--libs").split())
    preload = f"vgpreload_core-{architecture}-linux.so"
    (folder / preload).symlink_to(Path(prefix, "libexec/valgrind", preload))
