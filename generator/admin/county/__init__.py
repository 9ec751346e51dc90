"""Creates a county's repository, and merges or splits villages."""
