"""Scans records, pages, folders, commits and pictures for personal data.

``privacy_gate`` is the scan of a build. ``scan_folder``, ``scan_git`` and ``scan_message`` scan folders,
commits and commit messages. All of them use ``leak_scanner``.

Text is "stored" if git's history has it already, and "new" otherwise. A name that can be masked is refused
when it is new, and masked on the pages when it is stored; see ``stored_names``.
"""
