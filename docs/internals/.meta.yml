# Pages for maintainers rank below the guides.
search: {boost: 0.3}
