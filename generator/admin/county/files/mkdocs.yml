# 每个网站的基础设置。县里自己的模板和样式放在 site_config/theme，先于程序自带的采用。
# site_name 只有 MkDocs 需要；网站的名称是 site_config/county.yaml 的 title。
site_name: 村务公开
site_dir: build/mkdocs
use_directory_urls: true
theme:
  name: material
  custom_dir: site_config/theme
  font: false # 网页不向别的网站要任何东西
  favicon: assets/cunwu.svg
  # logo: logo.png # 放在 docs 文件夹里
  # palette: {primary: indigo} # 主色，也可以写 "#a61b1b"
plugins: [cunwu] # 没有 cunwu，mkdocs 命令就不生成各村的网页；搜索是自带的
# docs_dir: docs
# copyright: 某某县农业农村局
# nav: # 本县自己的网页，放在 docs 文件夹里；写在这里的才登出
#   - 关于本站: about.md
extra:
  generator: false
extra_css:
  - assets/cunwu.css
extra_javascript:
  - assets/cunwu.js
  - assets/reader.js
