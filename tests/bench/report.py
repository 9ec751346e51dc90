"""The report: the figures of one run as an aligned table, with any targets of the city or the desk."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

Figures = Mapping[str, float]


@dataclass(frozen=True, slots=True)
class Target:
    """One promise: the figure ``name`` is at most (or at least) ``bound``."""

    name: str
    bound: float
    is_least: bool = False

    def is_met(self, figures: Figures) -> bool:
        """Return whether the measured figure keeps the promise."""
        value = figures[self.name]
        return value >= self.bound if self.is_least else value <= self.bound

    def verdict(self, figures: Figures) -> str:
        """Return the promise and whether it is met, as one line."""
        sign = "≥" if self.is_least else "≤"
        state = "met" if self.is_met(figures) else "MISSED"
        return f"{state:<6}  {self.name} {figures[self.name]:.4g} {sign} {self.bound:.4g}"


@dataclass(frozen=True, slots=True)
class Topic:
    """What one benchmark reports: a note for each figure, and the targets."""

    notes: Mapping[str, str]
    targets: Sequence[Target] = ()

    def table(self, figures: Figures, **values: int) -> str:
        """Return one line for each figure: name, value, and its note with ``values`` filled in."""
        cells = [
            (name, f"{value:,.4g}" if value < 1000 else f"{value:,.0f}") for name, value in figures.items()
        ]
        width, digits = (max(len(row[column]) for row in cells) for column in (0, 1))
        return "\n".join(
            f"{name:<{width}}  {value:>{digits}}  {self.notes[name].format(**values)}"
            for name, value in cells
        )

    def verdicts(self, figures: Figures) -> Iterator[str]:
        """Yield a line for each target whose figure was measured."""
        for target in self.targets:
            if target.name in figures:
                yield target.verdict(figures)


STEPS = {
    "first_pipeline": "cunwu deploy in a pipeline without a cache",
    "next_pipeline": "the run after it, of one corrected row",
    "pipeline_record": "a later run with the last run's cache, for a new month's ledger",
    "pipeline_row": "the same for one corrected row",
    "first_push": "the first git push to an empty server, to its end",
    "next_push": "the push after it, of one corrected row, to the page that nginx serves",
    "push_record": "a later push of a new month's ledger, to its page",
    "push_row": "a later push of one corrected row, to its page",
}
STEP_UNITS = {
    "cpu_s": "  processor time, to the command's end",
    "git": "  git processes",
    "rss_mb": "  largest process",
}
RATIOS = {
    "make_vs_baseline": ("make_s", "baseline_make_s"),
    "full_vs_hugo": ("full_s", "hugo_s"),
    "full_vs_hugo_same": ("full_s", "hugo_same_s"),
    "full_vs_frictionless_hugo": ("full_s", "frictionless_hugo_s"),
    "pipeline_row_vs_frictionless_hugo": ("pipeline_row_s", "frictionless_hugo_s"),
    "row_vs_hugo": ("row_s", "hugo_s"),
    "readme_row_vs_hugo": ("readme_row_s", "hugo_s"),
    "pipeline_record_vs_hugo_same": ("pipeline_record_s", "hugo_same_s"),
    "pipeline_row_vs_hugo_same": ("pipeline_row_s", "hugo_same_s"),
    "push_record_vs_hugo": ("push_record_s", "hugo_s"),
    "push_row_vs_hugo": ("push_row_s", "hugo_s"),
    "first_push_vs_full": ("first_push_s", "full_s"),
    "diff_vs_csv_diff": ("diff_s", "diff_csv_diff_s"),
    "diff_vs_daff": ("diff_s", "diff_daff_s"),
}
NOTES = {
    "villages": "villages in the bench county",
    "pages": "pages of records and village home pages in all languages, the same for every side",
    "canonical_village_calls": "function calls to build a village with canonical ledgers",
    "readme_village_calls": "the same with the README's ledgers and a history",
    "commit_modules": "modules that an English commit loads, apart from the standard library",
    "commit_python_processes": "  Python processes",
    "commit_git_processes": "  git processes",
    "commit_s": "git commit of one ledger in an English county, with its hooks; best of three",
    "make_s": "the first make in a fresh clone of HEAD, downloads included",
    "baseline_make_s": "the same at the commit that --baseline names",
    "full_s": "cunwu build, fresh, 2 workers; best of {runs}",
    "row_s": "cunwu build after one changed row; best of {runs}",
    "readme_row_s": "the same in a village with the README's ledgers and a history",
    "row_rss_mb": "largest resident memory of any one process of those two builds",
    "village_vs_mkdocs": "full_s per village ÷ mkdocs_village_s",
    "rows_per_s": "rows of tables ÷ seconds of cunwu check; best of {runs}",
    "cold_check_share": "seconds of cunwu check, start-up included ÷ full_s",
    "resaved_vs_check": "cunwu check with every CSV file as Excel saves it ÷ with canonical files",
    "resaved_rss": "the same ratio for the largest resident memory",
    "flags_s": "cunwu flags, start-up included; best of {runs}",
    "flags_ms_per_village": "flags_s ÷ villages, to compare counties of different sizes",
    "flags_vs_check": "flags_s ÷ seconds of cunwu check",
    "flags_rss_mb": "largest resident memory of any one process of cunwu flags",
    "bank_s": "cunwu bank import, 5,000 lines against 5,000, start-up included",
    "bank_equal_s": "the same with nine amounts in ten equal, and no words",
    "bank_rss_mb": "largest resident memory of cunwu bank import",
    "pages_per_s": "pages ÷ full_s",
    "rss_mb": "largest resident memory of any one process of cunwu build",
    "output_mb": "bytes of site/",
    "hugo_s": "hugo with a bare theme, fresh output; best of {runs}",
    "hugo_same_s": "hugo making menus, feeds, copies of data, search and calendars too; best of {runs}",
    "hugo_pages_per_s": "pages ÷ hugo_s",
    "frictionless_s": "Frictionless validating every table, on all cores; best of {runs}",
    "frictionless_hugo_s": "frictionless_s + hugo_same_s: validating and building with other tools",
    "mkdocs_village_s": "mkdocs build of one village, stock Material; median",
    "diff_s": "seconds from bytes to the difference of 100,000 keyed rows, 1 % of them changed",
    "diff_rss_mb": "resident memory of that process",
    "diff_csv_diff_s": "csv-diff on the same two files",
    "diff_daff_s": "daff on the same two files",
    "history_share": "what 24 corrections a village add to a fresh build, as a share of it; processor time",
    "history_row_share": "what they add to a build after one changed row",
    "log_s": "cunwu log of one row after 2,000 commits, beside the build's cache; the best run",
    "log_cold_s": "the same in a clone that was never built",
    "log_vs_row": "log_s ÷ a build after one changed row in that county",
    "log_rss_mb": "largest resident memory of cunwu log, with or without the cache",
    "validate_rows_per_s": "rows ÷ processor seconds of one core, from files to typed cells and verdicts",
    "validate_vs_frictionless": "that ÷ Frictionless's on the same files, schema, format and encoding given",
    "check_ms_per_village": "processor time to read, judge and guard the records of one village",
    **{
        f"{step}_{unit}": note
        for step, what in STEPS.items()
        for unit, note in {"s": what, **STEP_UNITS}.items()
    },
    "pipeline_install_s": "ci/install.sh from wheels on disk, and the first import",
    "github_delivery_s": "packing the site, cleaning up, and packing and unpacking the cache",
    "github_job_s": "pipeline_install_s + pipeline_row_s + github_delivery_s",
    "gitlab_delivery_s": "the same on GitLab",
    "gitlab_job_s": "pipeline_install_s + a changed row's publication on GitLab + gitlab_delivery_s",
    **{name: f"{ours} ÷ {theirs}" for name, (ours, theirs) in RATIOS.items()},
    "publish_changed_objects": "files that the last push changed where they are served",
    "verify_s": "cunwu verify --all of the served site, with its log, history and lists",
    "verify_rss_mb": "largest resident memory of any one process of it",
    "rollback_s": "cunwu rollback, start-up included",
    "rollback_cpu_s": "processor time of it",
    "ten_years_row_s": "cunwu build after one changed row in a village of ten years; best of two",
    "ten_years_vs_one": "that ÷ the same with one year",
    "ten_years_rss_mb": "largest resident memory of it",
    "dask_s": "cunwu build, fresh, on two Dask workers on loopback; the site must be the same to the byte",
    "help_s": "cunwu --help; best of three",
    "check_file_s": "cunwu check of one ledger; best of three",
    "import_file_s": "cunwu import of one ledger; best of three",
    "build_village_s": "cunwu build after one changed row, in a county of one village; best of two",
}
TOPIC = Topic(NOTES)


def with_ratios(measured: Figures, rows: int) -> dict[str, float]:
    """Return the measured figures with those that follow from them, in the order of the table."""
    figures = dict(measured)
    pages = figures["pages"]
    if {"check_s", "full_s"} <= figures.keys():
        figures["cold_check_share"] = figures["check_s"] / figures["full_s"]
    if {"check_s", "flags_s"} <= figures.keys():
        figures["flags_vs_check"] = figures["flags_s"] / figures["check_s"]
        figures["flags_ms_per_village"] = 1000 * figures["flags_s"] / figures["villages"]
    if "check_s" in figures:
        figures["rows_per_s"] = rows / figures.pop("check_s")
    if "full_s" in figures:
        figures["pages_per_s"] = pages / figures["full_s"]
    if "hugo_s" in figures:
        figures["hugo_pages_per_s"] = pages / figures["hugo_s"]
    if {"full_s", "mkdocs_village_s"} <= figures.keys():
        figures["village_vs_mkdocs"] = figures["full_s"] / figures["villages"] / figures["mkdocs_village_s"]
    if {"frictionless_s", "hugo_same_s"} <= figures.keys():
        figures["frictionless_hugo_s"] = figures["frictionless_s"] + figures["hugo_same_s"]
    for name, (ours, theirs) in RATIOS.items():
        if {ours, theirs} <= figures.keys():
            figures[name] = figures[ours] / figures[theirs]
    return {name: figures[name] for name in NOTES if name in figures}


def table(figures: Figures, runs: int) -> str:
    """Return one line for each figure: name, value, note."""
    return TOPIC.table(figures, runs=runs)
