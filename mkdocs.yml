# Base configuration of every site. `mkdocs build` and `mkdocs serve` run `cunwu build` through the plugin and
# give the whole county, in build/mkdocs; with CUNWU_VILLAGE=<slug or name>, one village.
site_name: 村务公开
site_dir: build/mkdocs
use_directory_urls: true
theme:
  name: material
  custom_dir: site_config/theme # searched before the package's own templates
  font: false # no request leaves the site
  favicon: assets/cunwu.svg
plugins: [cunwu] # search is our own: MkDocs' finds no word in the middle of a Chinese line
extra:
  generator: false
extra_css:
  - assets/cunwu.css
extra_javascript:
  - assets/cunwu.js
  - assets/reader.js
validation: # pages come finished; their links are checked by our own tests
  nav: {omitted_files: ignore, not_found: ignore, absolute_links: ignore}
