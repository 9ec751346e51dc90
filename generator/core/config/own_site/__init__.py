"""What a county adds to its site through mkdocs.yml: pages, logo, colour, styles and scripts."""
