"""How many examples a property is tried with: all in `make soak`, a quarter otherwise."""

from __future__ import annotations

from hypothesis import settings
from hypothesis.internal.conjecture import providers
from hypothesis.internal.constants_ast import Constants

_SOAK, _QUICK = 100, 25


def load_profiles() -> None:
    """Load the quick profile; ``--hypothesis-profile soak`` chooses the other one."""
    # How long an example takes tells of the machine, not of the code.
    settings.register_profile("soak", deadline=None, max_examples=_SOAK, derandomize=False)
    settings.register_profile("quick", deadline=None, max_examples=_QUICK, derandomize=True)
    settings.load_profile("quick")
    # Hypothesis would parse the whole program in each worker, for constants to draw. No setting stops that.
    providers.HypothesisProvider._local_constants = Constants()
    providers.constants_from_imports = lambda modules: Constants()


def scaled(in_soak: int) -> int:
    """Return the number of examples for this run, given the number for `make soak`."""
    return in_soak * settings().max_examples // _SOAK
