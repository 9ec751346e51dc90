"""The wheel of this program that a county carries in ``ci/``, since no index has it."""

from __future__ import annotations

import base64
import hashlib
import io
import re
from dataclasses import dataclass, field
from importlib.metadata import distribution
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from generator.admin.county.engine_lock import requirement_for, requirement_line, sha256
from generator.core.system.program_files import file_content, program_files

_FOLDER = "ci"
# The default level takes over twice as long and saves only 7%.
_ZIP_LEVEL = 2
_WHEEL = b"Wheel-Version: 1.0\nGenerator: cunwu\nRoot-Is-Purelib: true\nTag: py3-none-any\n"


@dataclass(frozen=True, slots=True)
class CarriedWheel:
    """A wheel, its path in the county, and the pip requirement that pins it."""

    path: str
    requirement: str
    content: bytes = field(repr=False)


def wheel_to_carry(wanted: str, installed: str) -> CarriedWheel | None:
    """Return the wheel file ``wanted``, or for "" the running program; None for a requirement line."""
    if not wanted:
        return _packed(installed)
    if (requirement := requirement_for(wanted, installed)) == wanted:
        return None
    return CarriedWheel(f"{_FOLDER}/{Path(wanted).name}", requirement, Path(wanted).read_bytes())


def carried_wheels(root: Path, requirement: str) -> list[Path]:
    """Return the wheels in the county at ``root`` whose hash ``requirement`` pins."""
    return [path for path in (root / _FOLDER).glob("cunwu-*.whl") if sha256(path.read_bytes()) in requirement]


def _packed(version: str) -> CarriedWheel:
    """Pack the running program; the same files give the same bytes."""
    files = {name: file_content(path) for name, path in program_files().items()}
    record = _record(files)
    if "+" not in version:  # without a suffix, pip would treat two states of a checkout as one version
        version += f"+c{sha256(record)[:10]}"
    package = distribution("cunwu")
    about = f"cunwu-{version}.dist-info"
    facts = re.sub(r"(?m)^Version: .*", f"Version: {version}", package.read_text("METADATA") or "", count=1)
    metadata = {f"{about}/METADATA": facts.encode(), f"{about}/WHEEL": _WHEEL}
    for name in ("entry_points.txt", "licenses/LICENSE"):
        metadata[f"{about}/{name}"] = (package.read_text(name) or "").encode()
    files |= metadata
    files[f"{about}/RECORD"] = record + _record(metadata) + f"{about}/RECORD,,\n".encode()
    with ZipFile(packed := io.BytesIO(), "w") as archive:
        for name, content in files.items():
            archive.writestr(ZipInfo(name), content, ZIP_DEFLATED, _ZIP_LEVEL)
    path = f"{_FOLDER}/cunwu-{version}-py3-none-any.whl"
    wheel = packed.getvalue()
    return CarriedWheel(path, requirement_line(version, sha256(wheel)), wheel)


def _record(files: dict[str, bytes]) -> bytes:
    def digest(content: bytes) -> str:
        return base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()

    return "".join(f'"{name}",sha256={digest(body)},{len(body)}\n' for name, body in files.items()).encode()
