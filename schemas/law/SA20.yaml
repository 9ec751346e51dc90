# Provisions of the Standard Catalogue for Grassroots Disclosure of Social Assistance.
id: SA20
title: 社会救助领域基层政务公开标准目录
short: 社会救助领域基层政务公开标准目录
valid_from: "2020-01-01"
articles:
  "1": {title: 最低生活保障、特困人员救助供养和临时救助, summary: 初审对象名单在村公示栏公示七个工作日；形成或者变更之日起十个工作日内公开, display_workdays: "7"}
