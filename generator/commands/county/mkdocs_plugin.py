"""The plug-in that ``plugins: [cunwu]`` names in a county's mkdocs.yml."""

from generator.commands.county.serve import build_preview
from generator.render.mkdocs.county_hook import CountyHook


class CunwuPlugin(CountyHook):  # type: ignore[no-untyped-call]
    """Runs ``cunwu build`` in the place of MkDocs' own build."""

    def __init__(self) -> None:
        super().__init__(build_preview)
