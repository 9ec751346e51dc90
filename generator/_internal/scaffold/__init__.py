"""What ``init`` and ``upgrade`` write into a county's repository, and how villages merge or split."""
