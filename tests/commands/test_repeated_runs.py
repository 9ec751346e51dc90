"""One process may run a verb any number of times."""

import click

from generator.cli import verbs


def test_asking_for_a_verb_again_does_not_wrap_it_again():
    context = click.Context(verbs)
    first = verbs.get_command(context, "build").callback

    assert verbs.get_command(context, "build").callback is first
