# 本县的设置。改完运行 cunwu check，写错了会指出是哪一行。
county: {name: 示范县, code: "999900000000"}
title: 示范县村（居）务公开
demo: "true"
profile: chongqing
content: content
private_content: content_private
# 票据图像放在哪里：不进 git，要另外备份。相对于本文件夹，也可以写成仓库外面的 ../receipts。
receipts: receipts
# 演示县把这一天算作今天：不论哪天生成、哪天打开，网页都一样；真正使用时删去这一行。
as_of: "2026-10-20"
disclosure_start: "2025-10-01"
# 网站的地址：二维码、张贴页和搜索引擎用；还没有地址就不写这一行。
site_url: https://cunwu.example/
# 门户上要不要提供全县数据的下载（SQLite 数据库、全部表格），供统计和分析。每次有改动都要重读全县，县大就慢，
# 所以默认不做；要做就去掉下一行的 #。名单不在里面。每个村自己的数据下载总是有的。
# downloads: "true"
# 网页的语言，主要的写在前面。
languages: [zh-Hans, en]
# 没有省级规定时，页面上写「建议公开日」：期末后多少天。
suggested_days: "15"
# 本县自己定的金额线，单位元。没有全国统一的数：没写的就不按金额检查。
thresholds:
  # 一笔支出超过这个数，备注里写明哪次会议决定。
  large_expense: "5000"
  # 一年租金超过这个数的合同，写明哪次会议决定。
  large_contract: "20000"
  # 预算超过这个数的工程，写明哪次会议决定。
  project_decision: "50000"
  # 预算超过这个数的工程，要经过招标或比选。
  tender: "100000"
  # 手里的现金不超过这个数。
  cash_limit: "5000"
categories:
  finance: 财务
  welfare: 补贴救助
  election: 选举与班子
  rules: 村规民约
  projects: 工程与建设
  assets: 资产资源
  services: 办事与服务
  supervision: 监督评议
  community: 邻里互助
  affairs: 通知与登记
contacts:
  - {title: 示范县农业农村局 农经科, phone: 000-12345678, hours: 周一至周五 9:00–17:00}
filing_numbers: [演备 00000000 号]
# 除了打电话，村民还可以怎样问：县里的网上表单（{ref} 处填问询编号）、邮箱、收短信的办公号码（先写进 contacts）。没有的不写。
asking:
  form_url: https://cunwu.example/wen?ref={ref}
  email: wen@cunwu.example
  # 县里自己定了能不能不留名（anonymous）、几天答复（reply_days）的，写在这里，basis 是那份文件。
  anonymous: "true"
  basis: 示范县村务问询办法
