"""Make the clerk's folder for Windows: Python, git and the project in a zip that needs no installation.

    .venv/bin/python scripts/windows_bundle.py --python python-3.12.N-embed-amd64.zip --git MinGit-N.zip

The two zips are Windows' own programs and are downloaded by hand: from python.org the "Windows embeddable
package (64-bit)", from the releases of Git for Windows the "MinGit ... 64-bit" zip. Everything else is what
requirements/run.lock names, and what reading pictures takes beside it, checked by hash, in its builds for
Windows. With --county the county's repository is cloned into the bundle, without any list of persons;
--models adds the models by which pictures are read. The manual's installation page says what has been tried.
"""

from __future__ import annotations

import argparse
import hashlib
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

from generator.core.config.settings import lists_folder
from generator.core.git.init_repository import author_options, init_repository
from generator.core.git.remote.remote_sync import MAIN, push_address
from generator.ocr.reader import KNOWN_MODELS
from generator.publish.sync.carry_along import lists_address

ROOT = Path(__file__).resolve().parents[1]
NAME = "cunwu-desk"
START = "打开填报台.cmd"
PROMPT = "打开命令行.cmd"
COMMAND = "cunwu.cmd"
READ_ME = "请先看这里.txt"
MODELS = "models"
# What the extra ``ocr`` takes beside run.lock; system.lock holds its hashes.
PICTURE_READING = ("flatbuffers", "numpy", "onnxruntime", "protobuf", "zxing-cpp")
# No page shows these icons: 6,900 files that a virus scanner would read one by one.
_ICONS = tuple(f"material/templates/.icons/{family}" for family in ("fontawesome", "octicons", "simple"))
# These make models; nothing that reads pictures asks for them.
_TOOLS = tuple(f"onnxruntime/{tools}" for tools in ("quantization", "tools", "transformers"))
_DAY = (1980, 1, 1, 0, 0, 0)
# A zip carries no executable bit and no link, and Windows has neither.
_GIT_SETTINGS = {"core.filemode": "false", "core.symlinks": "false"}
# What `cunwu init` commits to a new private repository.
_FIRST_FILES = frozenset({"README.md", "content/.gitkeep"})

# Pure ASCII: Windows reads these files in whatever code page the office PC has.
_ENVIRONMENT_LINES = (
    "@echo off",
    "setlocal",
    'set "PATH=%~dp0git\\cmd;%~dp0git\\usr\\bin;%SystemRoot%\\System32\\OpenSSH;%PATH%"',
    'set "PYTHONUTF8=1"',
    f'if exist "%~dp0{MODELS}" set "CUNWU_OCR_MODELS=%~dp0{MODELS}"',
)
_COMMAND_LINES = (
    *_ENVIRONMENT_LINES,
    '"%~dp0python\\python.exe" -m generator.cli %*',
    "exit /b %errorlevel%",
)
# In this window, the cunwu and git commands that messages advise work as they are written.
_PROMPT_LINES = (
    *_ENVIRONMENT_LINES,
    'set "PATH=%~dp0;%PATH%"',
    # Otherwise git would ask for a commit message in vi.
    'set "EDITOR=notepad"',
    'cd /d "%~dp0county"',
    "%SystemRoot%\\System32\\cmd.exe /k",
    "exit /b %errorlevel%",
)
_START_LINES = (
    "@echo off",
    # Git for Windows starts on nothing older; Windows 11 calls itself 10.0 too.
    'ver | %SystemRoot%\\System32\\find.exe " 10." >nul',
    "if errorlevel 1 (echo Windows 10 or 11, 64-bit, is needed. & pause & exit /b 1)",
    "chcp 65001 >nul",
    'cd /d "%~dp0"',
    f'call .\\{COMMAND} desk --root county --home "%LOCALAPPDATA%\\cunwu" %*',
    "if errorlevel 1 pause",
)
_READ_ME_LINES = (
    "要 64 位的 Windows 10 或 11；Windows 7、8 上打不开。",
    "1. 把整个压缩包解压到一个文件夹，例如 D:\\cunwu-desk（不要直接在压缩包里打开）。",
    "2. 双击「打开填报台.cmd」，浏览器会自己打开；关掉黑色窗口就是退出。",
    "3. 如果 county 文件夹是空的，请乡镇管理员把本县的仓库放进来。",
    f"要运行 cunwu 或 git 命令，双击「{PROMPT}」，在打开的窗口里输入。",
    "第一次用命令交表以前，运行这两条：",
    "    git config user.name 报账员",
    "    git config user.email 你的邮箱",
    "以后每次依次运行：cunwu import 文件、cunwu check、git add --all、git commit -m 说明、cunwu sync",
    "不联网时，管理员这样批准审核人：cunwu admit 申请码 --offline",
    "压缩包里没有名单。能连上县里的仓库时，先运行：cunwu sync 仓库的地址",
    "提示缺少 Visual C++ 运行库的，照样能填报，只是不看图上的字：请管理员装上微软的 vc_redist.x64.exe。",
    "这里面没有 openssl，不能核对时间戳（cunwu verify --tsa-ca）；填报用不着它。",
    "不需要安装，不改注册表；审核人的钥匙保存在本机用户文件夹的 cunwu 里。",
    "第一次打开时 Windows 可能提示「未知发布者」：核对压缩包的 SHA-256 和乡镇公布的一致后再运行。",
)


class BundleError(Exception):
    """Why no bundle can be made, in words for the person at the terminal."""


def main(arguments: list[str] | None = None) -> int:
    """Make the bundle that the command line asks for, and print its SHA-256."""
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--python", type=Path, required=True, help="the embeddable package's zip")
    parser.add_argument("--git", type=Path, required=True, help="MinGit's zip")
    parser.add_argument("--county", help="address or folder of the county's repository, to be cloned into it")
    parser.add_argument("--models", type=Path, help="folder of the two models by which pictures are read")
    parser.add_argument("--out", type=Path, default=ROOT / "build" / f"{NAME}.zip")
    asked = parser.parse_args(arguments)
    try:
        version = python_version(asked.python)
        with tempfile.TemporaryDirectory() as work:
            folder = Path(work) / NAME
            assemble(folder, asked.python, asked.git, version)
            if asked.models:
                add_models(folder, asked.models)
            if asked.county:
                add_county(folder, asked.county)
            write_list(folder, (asked.python, asked.git))
            asked.out.parent.mkdir(parents=True, exist_ok=True)
            pack(folder, asked.out)
    except BundleError as error:
        print(error, file=sys.stderr)
        return 1
    print(f"{asked.out}\n{asked.out.stat().st_size / 1e6:.1f} MB\nSHA-256 {sha256_of(asked.out)}")
    return 0


def python_version(archive: Path) -> str:
    """Return "3.12" for the embeddable package of that version; raises BundleError for anything else."""
    for name in _names_in(archive):
        found = re.fullmatch(r"python3(\d+)\._pth", name)
        if found:
            if int(found[1]) < 11:
                raise BundleError(
                    f"{archive.name}: Python 3.11 or newer is needed 需要 Python 3.11 或更高版本"
                )
            return f"3.{found[1]}"
    raise BundleError(
        f"{archive.name}: not a Windows embeddable package of Python 不是 Python 的 Windows embeddable 压缩包"
    )


def assemble(folder: Path, python: Path, git: Path, version: str) -> None:
    """Put Python, git, the locked packages and the project into ``folder``; raises BundleError."""
    if not any(name.lower() == "cmd/git.exe" for name in _names_in(git)):
        raise BundleError(f"{git.name}: not a MinGit zip (no cmd/git.exe) 不是 MinGit 压缩包")
    for archive, name in ((python, "python"), (git, "git")):
        with zipfile.ZipFile(archive) as opened:
            opened.extractall(folder / name)
    short = version.replace(".", "")
    # Python looks nowhere else: what is installed on the office PC cannot get in the way.
    (folder / "python" / f"python{short}._pth").write_bytes(f"python{short}.zip\r\n.\r\n..\\lib\r\n".encode())
    _install(folder / "lib", version)
    for name, lines in ((START, _START_LINES), (PROMPT, _PROMPT_LINES), (COMMAND, _COMMAND_LINES)):
        (folder / name).write_bytes("".join(f"{line}\r\n" for line in lines).encode("ascii"))
    # With a mark, so that the oldest Notepad shows Chinese.
    text = "".join(f"{line}\r\n" for line in _READ_ME_LINES)
    (folder / READ_ME).write_bytes(text.encode("utf-8-sig"))


def add_county(folder: Path, address: str) -> None:
    """Clone the county into the bundle, with an empty folder for its lists; raises BundleError."""
    county = folder.resolve() / "county"
    settings = [f"--config={key}={value}" for key, value in _GIT_SETTINGS.items()]
    # A local clone would copy every object, including a list that was once staged by mistake.
    _run("git", "clone", "--quiet", "--no-local", *settings, "--", address, str(county))
    lists = lists_folder(county)
    if lists is None:
        return
    lists = lists.resolve()
    if lists.is_relative_to(county):
        _require_never_committed(county, lists)
    elif county.parent in lists.parent.parents:
        _start_private_repository(lists.parent, county)
    elif lists.parent != county.parent:
        print(
            "private_content is outside the zip: create that folder on the clerk's computer "
            "名单的文件夹（private_content）在压缩包以外，请在报账员的电脑上建好",
            file=sys.stderr,
        )
        return
    lists.mkdir(parents=True, exist_ok=True)


def _require_never_committed(county: Path, lists: Path) -> None:
    paths = (lists.relative_to(county).as_posix(), ":(exclude)*/.gitkeep", ":(exclude)*/.gitignore")
    if _run("git", "-C", str(county), "rev-list", "--all", "--full-history", "--max-count=1", "--", *paths):
        raise BundleError(
            f"{paths[0]}: lists of persons are in the county's history; remove them with cunwu privacy purge "
            "县的仓库历史里有名单，请先用 cunwu privacy purge 清除"
        )


def _start_private_repository(private: Path, county: Path) -> None:
    """Make a repository without lists; its first sync connects it to the county's private one."""
    private.mkdir(parents=True)
    init_repository(private, peer=county)
    git = ("git", "-C", str(private))
    for key, value in _GIT_SETTINGS.items():
        _run(*git, "config", key, value)
    try:
        _copy_first_commit(lists_address(county, push_address(county)), private)
    except BundleError as error:
        _run(*git, *author_options(private), "commit", "--quiet", "--allow-empty", f"--message={NAME}")
        print(
            f"{error}\nRun cunwu sync on the clerk's computer before using the desk "
            "请先在报账员的电脑上运行 cunwu sync，再用填报台",
            file=sys.stderr,
        )


def _copy_first_commit(address: str, private: Path) -> None:
    """Check out the first commit of the repository at ``address``; raises BundleError if it may hold a list.

    Git merges only histories that share a commit, and lists may be approved before the first sync.
    """
    working_copy = address.removesuffix(".git")
    if Path(working_copy).is_dir():
        address = working_copy
    with tempfile.TemporaryDirectory() as whole:
        _run("git", "clone", "--quiet", "--bare", "--", address, whole)
        first = _run("git", "-C", whole, "rev-list", "--first-parent", "--max-parents=0", MAIN, "--")
        names = _run("git", "-C", whole, "ls-tree", "-r", "--name-only", first).splitlines()
        if not _FIRST_FILES.issuperset(names):
            raise BundleError(
                "The private repository's first commit may hold lists, so it was left out "
                "名单仓库的第一次提交里可能有名单，没有放进压缩包"
            )
        _run(
            "git", "-C", str(private), "fetch", "--quiet", "--no-tags", "--no-write-fetch-head", whole, first
        )
    _run("git", "-C", str(private), "reset", "--quiet", "--hard", first)


def add_models(folder: Path, models: Path) -> None:
    """Put the models in the folder ``models`` into the bundle; raises BundleError where there are none."""
    found = [path for kind in ("det", "rec") for path in sorted(models.glob(f"*{kind}*.onnx"))[-1:]]
    if len(found) < 2:
        raise BundleError(f"{models}: not two models (*det*.onnx, *rec*.onnx) 没有两个文字识别模型")
    for path in found:
        if path.name in KNOWN_MODELS and sha256_of(path) != KNOWN_MODELS[path.name]:
            raise BundleError(f"{path}: not the SHA-256 that the manual gives 校验值不对，请重新下载")
    (folder / MODELS).mkdir(parents=True)
    for path in found:
        shutil.copy2(path, folder / MODELS)


def picture_reading_lock() -> str:
    """Return the lines of system.lock for what reading pictures takes."""
    text = (ROOT / "requirements" / "system.lock").read_text(encoding="utf-8")
    entries = re.split(r"^(?=\S)", text, flags=re.MULTILINE)
    return "".join(entry for entry in entries if entry.split("==")[0] in PICTURE_READING)


def _install(library: Path, version: str) -> None:
    beside_python = shutil.which("uv", path=Path(sys.executable).parent)
    uv = beside_python or shutil.which("uv", path=ROOT / "build" / "installer" / "bin")
    if uv is None:
        raise BundleError("uv is missing: run `sh scripts/setup.sh system` 缺少 uv")
    target = (
        "--target",
        str(library),
        "--python-platform",
        "x86_64-pc-windows-msvc",
        "--python-version",
        version,
    )
    install = (uv, "pip", "install", "--quiet", "--no-config", *target, "--no-deps")
    lock = ROOT / "requirements" / "run.lock"
    _run(*install, "--only-binary", ":all:", "--require-hashes", "-r", str(lock))
    with tempfile.TemporaryDirectory() as built:
        pictures = Path(built) / "pictures.lock"
        pictures.write_text(picture_reading_lock(), encoding="utf-8")
        _run(*install, "--only-binary", ":all:", "--require-hashes", "-r", str(pictures))
        source = Path(built) / "source"
        # Built from a copy: setuptools leaves its own folders beside what it builds.
        shipped = ("content", "content_private", "schemas", "site_config", "mkdocs.yml", "requirements")
        copied = (
            "cunwu",
            "generator",
            "docs",
            "pyproject.toml",
            "setup.py",
            "README.md",
            "LICENSE",
            *shipped,
        )
        for name in copied:
            origin = ROOT / name
            copy = shutil.copytree if origin.is_dir() else shutil.copy2
            source.mkdir(exist_ok=True)
            copy(origin, source / name)
        pip = (sys.executable, "-m", "pip", "wheel", "--quiet", "--no-deps", "--no-build-isolation")
        _run(*pip, "--wheel-dir", built, str(source))
        wheel = next(Path(built).glob("*.whl"))
        _run(*install, "--no-build-isolation", str(wheel))
    shutil.rmtree(library / "bin", ignore_errors=True)
    for name in (*_ICONS, *_TOOLS):
        shutil.rmtree(library / name, ignore_errors=True)
    # They name folders and times of the machine on which the bundle is made.
    for name in ("direct_url.json", "uv_cache.json", "RECORD"):
        for path in library.glob(f"cunwu-*.dist-info/{name}"):
            path.unlink()
    (library / ".lock").unlink(missing_ok=True)


def write_list(folder: Path, sources: tuple[Path, ...]) -> None:
    """Write what the bundle was made from, so that anyone can compare it with what the makers publish."""
    lines = [f"{sha256_of(source)}  {source.name}" for source in sources]
    for lock in ("run.lock", "system.lock"):
        lines.append(f"{sha256_of(ROOT / 'requirements' / lock)}  requirements/{lock}")
    (folder / "SHA256.txt").write_bytes("".join(f"{line}\r\n" for line in lines).encode())


def pack(folder: Path, target: Path) -> None:
    """Write ``folder`` as a zip whose bytes depend on nothing but its files."""
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=6) as archive:
        for path in sorted(folder.rglob("*")):
            name = path.relative_to(folder.parent).as_posix()
            if path.is_file():
                entry = zipfile.ZipInfo(name, _DAY)
                entry.compress_type = zipfile.ZIP_DEFLATED
                entry.external_attr = 0o644 << 16
                archive.writestr(entry, path.read_bytes())
            elif not any(path.iterdir()):
                archive.mkdir(name, mode=0o755)


def sha256_of(path: Path) -> str:
    """Return the SHA-256 of a file in hexadecimal."""
    with path.open("rb") as opened:
        return hashlib.file_digest(opened, "sha256").hexdigest()


def _names_in(archive: Path) -> list[str]:
    try:
        with zipfile.ZipFile(archive) as opened:
            return opened.namelist()
    except (OSError, zipfile.BadZipFile) as error:
        raise BundleError(f"{archive}: {error}") from None


def _run(*command: str) -> str:
    done = subprocess.run(command, capture_output=True, encoding="utf-8", errors="replace", check=False)
    if done.returncode:
        raise BundleError(f"{Path(command[0]).name}: {done.stderr.strip() or done.stdout.strip()}")
    return done.stdout.strip()


if __name__ == "__main__":
    raise SystemExit(main())
