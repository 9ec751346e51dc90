# Common practice, not a legal requirement.
# These customary figures are used only to check numbers of members. Replace them if your county has its own
# rules.
# 不是法律：各地通行的做法，写在这里只为核对人数。县里有自己的规定的，改成自己的。
id: PR
title: 通行做法，不是法律条文
short: 通行做法
valid_from: "2004-01-01"
practice: "true"
articles:
  party-attend: {title: 四议两公开的党员大会, summary: 应当有三分之二以上党员到会, share: 2/3}
  party-pass: {title: 四议两公开的党员大会, summary: 应到会党员半数以上同意, share: 1/2}
  council-pass: {title: 社区议事会章程, summary: 议事会全体成员三分之二以上赞成, share: 2/3}
  quotes: {title: 比选和询价, summary: 比选、询价和竞价一般不少于三家, least: "3"}
  plates: {title: 挂牌清理, summary: 除党组织、村（居）民委员会、村（居）务监督委员会三块牌子外不再挂牌, most: "3"}
  supervisors: {title: 村务监督委员会的组成, summary: 村务监督委员会一般由三至五人组成, least: "3", most: "5"}
  group-council: {title: 小组议事会的组成, summary: 小组议事会由三名以上代表组成, least: "3"}
  courtyard-notice: {title: 院落项目公示, summary: 院落项目先在院落公示一周，再提交社区, days: "7"}
  tellers: {title: 选举工作人员, summary: 候选人及其近亲属不担任唱票、计票、监票人员}
