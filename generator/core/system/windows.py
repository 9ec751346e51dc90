"""Says whether this is Windows. Unlike ``sys.platform``, the constant lets mypy check both branches.

Compare ``sys.platform`` only around what one system lacks, such as ``pwd``, which mypy must skip there.
"""

import sys

IS_WINDOWS = sys.platform == "win32"
