# The manual. `cunwu docs DIR` builds it, and `mkdocs serve -f docs/config/mkdocs.yml` previews it.
# The mkdocs.yml at the top of the repository configures the villages' sites.
site_name: cunwu manual
docs_dir: ..
site_dir: ../../build/manual
strict: true
use_directory_urls: false # so that links also work when the pages are opened from disk
exclude_docs: /config/
theme:
  name: material
  custom_dir: theme
  font: false # Material would load its fonts from Google
  features:
    - content.code.copy
    - navigation.sections
    - navigation.tabs
plugins:
  - meta # applies the search boost in a folder's .meta.yml to its pages
  - search:
      lang: en
markdown_extensions:
  - admonition
  - pymdownx.superfences
  - sane_lists
  - toc:
      permalink: true
      # Keeps Chinese characters in anchors, as a code host's view of the Markdown does.
      slugify: !!python/name:markdown.extensions.toc.slugify_unicode
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
nav:
  - English:
      - index.md
      - limits.md
      - Getting started:
          - start/installation.md
          - start/tutorial.md
      - The four subjects:
          - subjects/finances.md
          - subjects/subsidies.md
          - subjects/elections.md
          - subjects/rules.md
      - Guides:
          - guides/clerks.md
          - guides/desk.md
          - guides/importing.md
          - guides/auditors.md
          - guides/new-county.md
          - guides/new-item.md
          - guides/theming.md
          - guides/hosting.md
          - guides/personal-data.md
          - guides/server.md
          - guides/troubleshooting.md
          - guides/upgrading.md
          - guides/upgrading-older.md
      - Reference:
          - reference/files.md
          - reference/settings.md
          - reference/schemas.md
          - reference/corrections.md
          - reference/flags.md
          - reference/commands.md
          - reference/findings.md
          - reference/python.md
      - Internals:
          - internals/architecture.md
          - internals/performance.md
  - 中文:
      - zh/index.md
      - zh/limits.md
      - 入门:
          - zh/start/installation.md
          - zh/start/tutorial.md
      - 四项主要内容:
          - zh/subjects/finances.md
          - zh/subjects/subsidies.md
          - zh/subjects/elections.md
          - zh/subjects/rules.md
      - 指南:
          - zh/guides/clerks.md
          - zh/guides/desk.md
          - zh/guides/importing.md
          - zh/guides/auditors.md
          - zh/guides/new-county.md
          - zh/guides/new-item.md
          - zh/guides/theming.md
          - zh/guides/hosting.md
          - zh/guides/personal-data.md
          - zh/guides/server.md
          - zh/guides/troubleshooting.md
      - 参考:
          - zh/reference/files.md
          - zh/reference/settings.md
          - zh/reference/schemas.md
          - zh/reference/corrections.md
          - zh/reference/flags.md
          - zh/reference/commands.md
          - zh/reference/findings.md
