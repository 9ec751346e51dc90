# The sample county's settings. After editing, run cunwu check, which reports the line of any mistake.
county: {name: 示范县, code: "999900000000"}
title: 示范县村（居）务公开
demo: "true"
profile: chongqing
content: content
private_content: content_private
# The folder for images of receipts, relative to the county's folder. It is not in git, so back it up separately.
receipts: receipts
# The demo treats this date as today, so that its pages never change. Delete this line in a real county.
as_of: "2026-10-20"
disclosure_start: "2025-10-01"
# The site's URL, for QR codes, posters and search engines. Leave it out if there is none yet.
site_url: https://cunwu.example/
# Uncomment the next setting to offer the whole county's data for download (SQLite and all tables, without lists).
# It is off by default, because every change then rereads the county. Each village always has its own downloads.
# downloads: "true"
# The languages of the pages, with the main one first.
languages: [zh-Hans, en]
# If the province sets no deadline, pages suggest publishing this many days after a period ends.
suggested_days: "15"
# The county's thresholds, in yuan. There are no national ones, so a missing threshold is not checked.
thresholds:
  # A larger payment must cite the meeting that approved it, in its note.
  large_expense: "5000"
  # A contract with a higher yearly rent must cite the meeting that approved it.
  large_contract: "20000"
  # A project with a larger budget must cite the meeting that approved it.
  project_decision: "50000"
  # A project with a larger budget must be put out to tender or compared with other offers.
  tender: "100000"
  # The most cash that a village may hold.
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
# Other ways for villagers to ask: a web form ({ref} is the question's reference), an e-mail address,
# or an office number for text messages, which must also be in contacts. Leave out what the county lacks.
asking:
  form_url: https://cunwu.example/wen?ref={ref}
  email: wen@cunwu.example
  # The county's rules on anonymous questions and on days to reply (reply_days); basis names the document.
  anonymous: "true"
  basis: 示范县村务问询办法
