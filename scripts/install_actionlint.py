"""Installs conda-forge's build of actionlint into the folder that is named; Debian and PyPI have none.

scripts/setup.sh runs this with py-rattler, conda's own client library, so that no conda is needed.
"""

import asyncio
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from rattler import Gateway, VirtualPackage, install, solve

ACTIONLINT = "actionlint ==1.7.12"


async def main(target: str) -> None:
    """Install, and leave no cache behind."""
    with TemporaryDirectory() as folder:
        cache = Path(folder)
        records = await solve(
            ["conda-forge"], [ACTIONLINT], gateway=Gateway(cache), virtual_packages=VirtualPackage.detect()
        )
        await install(records, target, cache_dir=cache, show_progress=False)


asyncio.run(main(sys.argv[1]))
