"""What a clerk, an administrator and an auditor do in the first months of an English county."""

from __future__ import annotations

from tests.support.sweep.english_inputs import MISTAKES, RECORDS, SHEETS, VILLAGE, receipt_picture
from tests.support.sweep.recorder import Recorder

_SETTINGS = "site_config/county.yaml"
_JULY = f"{VILLAGE}/finance/2026-07.csv"


def work_through_first_months(recorder: Recorder) -> None:
    """Create a county, fill, publish, correct and audit it, and let ``recorder`` keep every output."""
    _create_county(recorder)
    _check_mistakes(recorder)
    _get_blank_forms(recorder)
    _import_sheets(recorder)
    _attach_and_register(recorder)
    _compare_with_bank(recorder)
    recorder.run("cunwu build")
    recorder.run("cunwu publish ../www")
    recorder.commit_without_hooks("Log the first publication")
    _correct_july(recorder)
    recorder.run("sh ci/publish.sh ../www", note="after a correction")
    _print_reports(recorder)
    _export(recorder)
    recorder.read_repository("county")
    recorder.read_repository("county-private")
    _read_bilingual_sites(recorder)
    _read_english_only_site(recorder)


def _create_county(recorder: Recorder) -> None:
    county = "--code 999900 --name 'Demo County' --township Northvale=999901000000 --start 2026-07-01"
    recorder.run(f"cunwu init county --english {county}")
    # A demo county may fix the date, so the outputs are the same on every day.
    recorder.edit(_SETTINGS, r"\Z", 'demo: "true"\nas_of: "2026-11-02"\nsite_url: https://demo.example/\n')
    recorder.run("cunwu new-village northvale oakfield Oakfield 999901201000")
    recorder.write(VILLAGE, RECORDS)
    recorder.commit("Publish the first records")


def _check_mistakes(recorder: Recorder) -> None:
    recorder.write(VILLAGE, MISTAKES)
    for form in ("text", "json", "github", "html", "markdown", "gitlab", "junit"):
        recorder.run(f"cunwu check --all --format {form}", (1,), note="with mistakes")
    for name in MISTAKES:
        (recorder.county / VILLAGE / name).unlink()


def _get_blank_forms(recorder: Recorder) -> None:
    for record in ("finance 2026-10", "election 2026-10-04", "village_rules 2025", "subsidy_totals 2026Q2"):
        recorder.run(f"cunwu new oakfield {record}")
    blanks = recorder.git("ls-files", "--others", "--exclude-standard").splitlines()
    recorder.read_files("new", recorder.county, blanks)
    for name in blanks:
        (recorder.county / name).unlink()
    recorder.run("cunwu template finance subsidy --village oakfield --out ../templates")
    recorder.read_folder("template", recorder.top / "templates")


def _import_sheets(recorder: Recorder) -> None:
    recorder.write("..", SHEETS)
    september = "--village oakfield --item finance --period 2026-09"
    for form in ("text", "json", "html", "markdown"):
        recorder.run(f"cunwu import ../sheet.csv {september} --dry-run --format {form}")
        recorder.run(f"cunwu import ../wrong.csv {september} --dry-run --format {form}", (1,))
    recorder.run(f"cunwu import ../wrong.csv {september} --dry-run --mark ../marked", (1,))
    recorder.read_folder("marked", recorder.top / "marked")
    recorder.run(f"cunwu import ../sheet.csv {september}")
    grant = "--village oakfield --item subsidy --period 2026Q3 --slug seed-grant"
    recorder.run(f"cunwu import ../payees.csv {grant} --display")
    recorder.run("cunwu import ../tally.csv --village oakfield --item election --period 2026-10-05")


def _attach_and_register(recorder: Recorder) -> None:
    (recorder.top / "receipt.png").write_bytes(receipt_picture())
    july = "--village oakfield --item finance --period 2026-07"
    recorder.run(f"cunwu attach ../receipt.png {july} --row 003 --caption 'Canal invoice' --looked-at")
    recorder.run(f"cunwu attach {july} --list")
    review = "--reviewed-by 'Supervision committee' --reviewed-on 2026-08-05 --posted-from 2026-08-06"
    recorder.run(f"cunwu register oakfield finance 2026-07 {review}")
    recorder.run("cunwu register oakfield projects 2026 --nothing")
    recorder.commit_without_hooks("Add September, a list and a receipt")


def _compare_with_bank(recorder: Recorder) -> None:
    bank_import = "cunwu bank import ../statement.csv --village oakfield --whole"
    # The ledger names no account, so the command asks whether it is the book of this one.
    recorder.run(bank_import, (1,))
    recorder.run(f"{bank_import} --map Details=colour", (1,))
    recorder.run(f"{bank_import} --entity Collective")
    # The ledger lacks the bank's fee, so the month does not balance.
    for form in ("text", "html"):
        recorder.run(f"cunwu bank show --village oakfield --format {form}", (1,))
    recorder.commit_without_hooks("Compare July with the bank")


def _correct_july(recorder: Recorder) -> None:
    recorder.edit(_JULY, r"\b300(\.00)?,52500(\.00)?", "350,52450")
    recorder.edit(f"{VILLAGE}/village_rules/2026.yaml", "on a lead", "on a lead on roads")
    recorder.run("cunwu check", (0, 1), note="before carry")
    recorder.run("cunwu carry oakfield --yes")
    recorder.run("cunwu register oakfield finance 2026-07 --correction 'The invoice was for 350'")
    recorder.commit("Correct the toner\n\nReason: The invoice was for 350")


def _print_reports(recorder: Recorder) -> None:
    for form in ("text", "json", "html", "markdown"):
        recorder.run(f"cunwu diff HEAD~2 HEAD --format {form}")
    recorder.run(f"cunwu diff HEAD~2 HEAD {_JULY} --format highlighter")
    recorder.run("cunwu diff HEAD~2 HEAD --format highlighter", (2,))
    for form in ("text", "json", "html", "csv"):
        recorder.run(f"cunwu diff --corrections 2026-01-01 2099-12-31 --format {form}")
    for form in ("text", "csv", "json"):
        recorder.run(f"cunwu flags --format {form}")
    commands = (
        "check",
        "items",
        "log oakfield",
        "log oakfield finance 2026-07 3",
        "verify ../www/current",
        "privacy scan content",
    )
    for form in ("text", "json"):
        for command in commands:
            recorder.run(f"cunwu {command} --format {form}", (0, 1))
    # Printing a poster needs optional libraries, and the refusal must be English too.
    recorder.run("cunwu poster oakfield 2026-07 --out ../posters", (0, 1, 2))
    recorder.run("cunwu owners")
    recorder.run("cunwu --help")


def _export(recorder: Recorder) -> None:
    exports = recorder.top / "exports"
    exports.mkdir()
    for form in ("sqlite", "datapackage", "csv", "parquet"):
        recorder.run(f"cunwu export ../exports/{form} --format {form}")
    recorder.read_folder("export", exports)


def _read_bilingual_sites(recorder: Recorder) -> None:
    """Keep the English editions of the public site and of the audit site. The others are Chinese."""
    recorder.read_folder("bilingual site", recorder.top / "www/current/en")
    recorder.read_folder("bilingual audit site", recorder.county / "site-audit/en")


def _read_english_only_site(recorder: Recorder) -> None:
    """Keep a site that has English alone, whose downloads, feeds and Data Packages are English too."""
    recorder.edit(_SETTINGS, r"(?m)^languages:.*", "languages: [en]")
    recorder.commit_without_hooks("Publish in English only")
    recorder.run("cunwu build", note="English only")
    recorder.read_folder("English site", recorder.county / "site")
    recorder.read_folder("English audit site", recorder.county / "site-audit")
