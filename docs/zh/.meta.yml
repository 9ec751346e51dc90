# The search knows only English words, so a translation ranks below the English page.
search: {boost: 0.05}
