#!/usr/bin/env python3
"""Assembles an image from Debian's BusyBox and some folders, and prints its ID."""
import argparse
import hashlib
import io
import json
import tarfile
from pathlib import Path

PLATFORM = {"os": "linux", "architecture": "amd64"}


def tar_of(entries):
    """Each value is either the bytes of a file, or the Path at which a symbolic link points."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.USTAR_FORMAT) as archive:
        for name, value in entries.items():
            entry = tarfile.TarInfo(name)
            entry.mode, entry.mtime = 0o755, 1_600_000_000
            if isinstance(value, Path):
                entry.type, entry.linkname = tarfile.SYMTYPE, str(value)
                archive.addfile(entry)
            else:
                entry.size = len(value)
                archive.addfile(entry, io.BytesIO(value))
    return buffer.getvalue()


def base_layer():
    return tar_of({"usr/bin/busybox": Path("/bin/busybox").read_bytes(),
                   "bin": Path("usr/bin"),
                   "bin/sh": Path("/bin/busybox"),
                   "etc/passwd": b"root:x:0:0::/root:/bin/sh\napp:x:70:71::/home/app:/bin/sh\n",
                   "etc/group": b"root:x:0:\napp:x:71:\nstaff:x:50:\n"})


def layer_of(folder):
    assert folder.is_dir(), folder
    return tar_of({str(path.relative_to(folder)): path.readlink() if path.is_symlink() else path.read_bytes()
                   for path in sorted(folder.rglob("*")) if path.is_symlink() or path.is_file()})


def json_of(value):
    return json.dumps(value).encode()


def digest_of(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def write_docker_archive(file, config, layers):
    named = {f"{number}/layer.tar": layer for number, layer in enumerate(layers)}
    manifest = json_of([{"Config": "config.json", "Layers": list(named)}])
    file.write_bytes(tar_of({"config.json": config, **named, "manifest.json": manifest}))


def write_oci_layout(folder, config, layers):
    """As in a registry, its index also lists another platform and a variant, whose blobs are absent."""
    def blob(data):
        digest = digest_of(data)
        (folder / "blobs" / digest.replace(":", "/")).write_bytes(data)
        return {"digest": digest}

    (folder / "blobs/sha256").mkdir(parents=True)
    manifest = blob(json_of({"config": blob(config), "layers": [blob(layer) for layer in layers]}))
    manifests = [{"digest": "sha256:f", "platform": PLATFORM | {"architecture": "arm64"}},
                 manifest | {"platform": PLATFORM},
                 {"digest": "sha256:e", "platform": PLATFORM}]
    (folder / "index.json").write_bytes(json_of({"manifests": [blob(json_of({"manifests": manifests}))]}))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("image", type=Path, help="a .tar as from `docker save`, or else an OCI layout")
    parser.add_argument("folders", type=Path, nargs="*", help="each becomes a layer")
    parser.add_argument("--config", type=json.loads, default={"Cmd": ["/bin/sh", "-c", "sleep 99"]},
                        help="the JSON object with Entrypoint, Cmd and so on (default: it sleeps)")
    parser.add_argument("--bare", action="store_true", help="omit BusyBox")
    options = parser.parse_args()
    config = json_of(PLATFORM | {"config": options.config})
    layers = ([] if options.bare else [base_layer()]) + [layer_of(folder) for folder in options.folders]
    write = write_docker_archive if options.image.suffix == ".tar" else write_oci_layout
    write(options.image, config, layers)
    print(digest_of(config))


if __name__ == "__main__":
    main()
