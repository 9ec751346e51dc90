"""Messages of findings about changes made without permission or without a second signature."""

from __future__ import annotations

from generator.core.language.finding_kinds import NOTICE
from generator.core.language.translate import N_, Wording

PERMISSIONS: dict[str, Wording] = {
    "setup-broken": Wording(
        N_("Error in the settings: {problem}"),
        N_(
            "Records can be checked once this is fixed; if this change did not cause it, tell the administrator"
        ),
        example="site_config/county.yaml | problem=缺少「title」",
    ),
    "sign-off-unenforced": Wording(
        N_(
            "sign_off: required has no effect on a code hosting platform: records are published even without a second signature"
        ),
        N_(
            "Set it to optional and configure the platform to require approval of merge requests, or use your own server"
        ),
        kind=NOTICE,
        example="site_config/county.yaml",
    ),
    "push-unguarded": Wording(
        N_("On a code hosting platform, this rule is checked only for merge requests, not for direct pushes"),
        N_("Configure the main branch to accept only merge requests that have passed the check"),
        kind=NOTICE,
        example="site_config/people.yaml",
    ),
    "user-unknown": Wording(
        N_("“{user}” is not listed in people.yaml"),
        N_(
            "Ask the administrator to add this account to editors, reviewers or keepers in site_config/people.yaml"
        ),
        example="site_config/people.yaml | user=stranger",
    ),
    "change-outside": Wording(
        N_(
            "Commit {commit} changed a file belonging to a village or organisation that {user} is not responsible for"
        ),
        N_(
            "Ask the person responsible to make the change, or ask the administrator to give you access in site_config/people.yaml"
        ),
        example="content/qingxi/zhuyuan/finance/2026-01.csv | commit=464f847 | user=qingshi",
    ),
    "change-setup": Wording(
        N_("Commit {commit} changed this file, but {user} is not allowed to change settings"),
        N_(
            "Disclosure items, settings, lists and the publishing process can be changed only by the administrators listed under keepers"
        ),
        example="schemas/finance.yaml | commit=f368483 | user=zhen",
    ),
    "push-rewrites": Wording(
        N_("This push rewrites or deletes existing history (the new history does not contain {old})"),
        N_(
            "Run git pull --rebase, then push again; to purge leaked content use cunwu privacy purge, and include the signed record"
        ),
        example="purges | old=de37383",
    ),
    "push-unproved": Wording(
        N_("The purge record does not prove that this history rewrite was authorised: {problem}"),
        N_(
            "Have the purge record signed by someone who is authorised to purge in site_config/allowed_signers, then push again. If you purged only your own unpushed commits, delete the record"
        ),
        example="purges | problem=这份清除记录没有签名",
    ),
    "push-log": Wording(
        N_("From this line on, the publication log was not written by this server"),
        N_(
            "Restore the server's version of the log, and push again. If the server was just restored from a backup, ask the administrator to give this log to cunwu restore --log"
        ),
        example="disclosure-log.jsonl",
    ),
    "push-erased": Wording(
        N_("Commit {commit} restores content that was purged on {day}"),
        N_(
            "This clone or file dates from before the purge: delete it, clone again, and make your changes again"
        ),
        example="commit=3f2a9c1 | day=2026-10-20",
    ),
    "commit-unsigned": Wording(
        N_("Commit {commit} has no signature, or the signing key is not on the list"),
        N_(
            "This county requires every commit to be signed. Use git commit -S, and add your public key to site_config/allowed_signers"
        ),
        example="finance/2026-01.csv | commit=d8d621c",
    ),
    "sign-off-missing": Wording(
        N_(
            "Commit {commit} changed published records without the signed review of a second person who is responsible for them"
        ),
        N_(
            "Submit the change through the desk, so that the village's reviewer can approve it with their own key. New villages and changes to villages must be pushed by an administrator listed under keepers"
        ),
        example="finance/2026-01.csv | commit=9998865",
    ),
    "merge-changed": Wording(
        N_("Merge {commit} changed or dropped content that neither side had changed"),
        N_("A merge may only combine the changes from both sides; to change content, make a separate commit"),
        example="content/qingxi/zhuyuan/finance/2026-01.csv | commit=faf25e9",
    ),
}
