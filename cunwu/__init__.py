"""The Python API of cunwu. It offers the same objects as ``generator.api``, where they are defined."""

from generator.api import *  # noqa: F403
from generator.api import __all__ as __all__
