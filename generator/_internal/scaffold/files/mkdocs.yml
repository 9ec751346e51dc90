# 每个网站的基础设置。县里自己的模板和样式放在 site_config/theme，先于程序自带的采用。
site_name: 村务公开
site_dir: build/mkdocs
use_directory_urls: true
theme:
  name: material
  custom_dir: site_config/theme
  language: zh-CN
  font: false # 网页不向别的网站要任何东西
  favicon: assets/cunwu.svg
plugins: []
extra:
  generator: false
extra_css:
  - assets/cunwu.css
extra_javascript:
  - assets/cunwu.js
  - assets/reader.js
