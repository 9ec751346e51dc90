# One election, by-election or recall: the voters, the ballots, each candidate's votes, and who won.
#
# A record is a YAML document, or a tally in a CSV file. An election needs only its candidates' names and
# votes, or its winners' names; see the part "Candidates". The checks, under `laws` at the end, cover the ballot counts, the
# majorities and the legal deadlines. Each check runs on the facts that the record states.
#
# This is a Frictionless Table Schema. README.md explains the keys that cunwu adds, and which changes are
# logged as public corrections.

name: election
title: 换届选举  # Elections (logged)
description: 选举的登记、投票、计票和当选结果，首次投票与另行选举分别列出
vocabulary: vocabulary/election.yaml  # Other headings and words that cunwu recognises, also in English

# The header. A file may omit even its required fields: see `short`, below the parts.
fields:
  # The title of the election.
  - {name: 名称, title: Name, type: string, example: 第十二届村民委员会换届选举, role: lead,
     constraints: {required: true, maxLength: 150}}

  # Whether the whole committee is elected, a vacancy is filled, or a member is recalled.
  # 换届 = General election, 补选 = By-election, 罢免 = Recall
  - {name: 类型, title: Type, type: string, example: 换届, role: kind, constraints: {enum: [换届, 补选, 罢免]}}

  # Who votes.
  # 全体选民 = All voters, 户代表 = Household representatives, 居民代表 = Residents' representatives,
  # 村民代表会议 = Villagers' representatives' meeting
  - {name: 选举方式, title: Election method, type: string, example: 全体选民, role: mode,
     constraints: {enum: [全体选民, 户代表, 居民代表, 村民代表会议]}}

  # Who nominated the candidates.
  # 村民提名 = Nominated by villagers, 居民提名 = Nominated by residents,
  # 不提名候选人 = No candidates nominated
  - {name: 提名方式, title: Nomination method, type: string, example: 村民提名, role: nomination,
     constraints: {enum: [村民提名, 居民提名, 不提名候选人]}}

  # The number of seats to fill. In a general election, this is the size of the committee.
  - {name: 应选总数, title: Total seats, type: integer, unit: 人, example: "5", role: seats,
     description: 换届时写整个委员会的人数, constraints: {minimum: "1"}}

  # The dates of the steps before the vote. The joint review checks that the candidates are eligible.
  - {name: 选举委员会产生日, title: Date election committee was formed, type: date, example: "2026-03-12"}
  - {name: 选民名单公布日, title: Date voter list was published, type: date, example: "2026-03-20"}
  - {name: 联审日, title: Joint review date, type: date, example: "2026-04-08"}
  - {name: 候选人公布日, title: Date candidates were published, type: date, example: "2026-04-10",
     role: listed}

  # The dates of the vote, of the result's announcement, and of the handover to the new committee.
  - {name: 选举日, title: Election date, type: date, example: "2026-04-18", role: date,
     constraints: {required: true}}
  - {name: 结果公布日, title: Date results were published, type: date, example: "2026-04-18", role: told}
  - {name: 移交日, title: Handover date, type: date, example: "2026-04-24"}

  # The new term of office, as text and as dates. Only the dates are checked.
  - {name: 任期, title: Term, type: string, example: 2026 年 4 月至 2031 年 4 月}
  - {name: 任期起, title: Term from, type: date, example: "2026-04-18"}
  - {name: 任期止, title: Term to, type: date, example: "2031-04-17", role: term_end}

  # When the previous term ended, and who approved holding the election after that date.
  - {name: 上届任期止, title: Previous term to, type: date, example: "2026-04-20", role: term_before}
  - {name: 延期批准, title: Extension approved by, type: string, role: extended, constraints: {maxLength: 60}}

  # Why a by-election was held, and whom it replaces. Separate several names with 、.
  - {name: 事由, title: Cause, type: string, example: 一名委员辞职, role: reason,
     constraints: {maxLength: 200}}
  - {name: 离任人, title: Outgoing member, type: string, example: 乙某某, role: member, optional: true,
     description: 补选接替的是谁；几个人用顿号隔开, constraints: {maxLength: 60}}

  # Who ran the election, and anything else that villagers should know.
  - {name: 主持, title: Presided by, type: string, example: 村民选举委员会}
  - {name: 说明, title: Note, type: string, role: text, constraints: {maxLength: 2000}}

  # Details from the announcement, as text: which election this is, what for, and how and where it was held.
  - {name: 届次, title: Term number, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 选举事项, title: Subject of the election, type: string, optional: true,
     constraints: {maxLength: 200}}
  - {name: 投票方式, title: Voting method, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 地点, title: Place, type: string, optional: true, constraints: {maxLength: 200}}

  # Who watched the count, who counted, and who read out the ballots.
  - {name: 监票人, title: Scrutineers, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 计票人, title: Tellers, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 唱票人, title: Vote callers, type: string, optional: true, constraints: {maxLength: 200}}

  # The winners, if the file names them apart from the list of candidates.
  - {name: 当选人, title: Persons elected, type: string, role: outcome, optional: true,
     constraints: {maxLength: 200}}

  # How long the result is displayed, and who announced it.
  - {name: 公示期, title: Posting period, type: string, optional: true, constraints: {maxLength: 200}}
  - {name: 公布单位, title: Announced by, type: string, optional: true, constraints: {maxLength: 200}}

# The record's tables. A required field is required only in the rows that a file has.
parts:
  # Voting rounds: one row for each round of voting.
  投票:
    title: 投票情况
    fields:
      # Which round this is.
      # 首次投票 = First ballot, 另行选举 = Further election, 再次投票 = Repeat ballot
      - {name: 轮次, title: Round, type: string, example: 首次投票, role: round,
         constraints: {required: true, enum: [首次投票, 另行选举, 再次投票]}}

      # The date of the round.
      - {name: 投票日, title: Voting date, type: date, example: "2026-04-18", role: date,
         constraints: {required: true}}

      # How many were entitled to vote, and how many voted.
      - {name: 登记选民, title: Registered voters, type: integer, unit: 人, example: "812", role: registered,
         constraints: {minimum: "0"}}
      - {name: 参加投票, title: Voted, type: integer, unit: 人, example: "702", role: voted,
         constraints: {minimum: "0"}}

      # Those who voted, broken down by how they voted.
      - {name: 委托投票, title: Voted by proxy, type: integer, unit: 人, example: "35", role: proxies,
         constraints: {minimum: "0"}}
      - {name: 本人投票, title: Voted in person, type: integer, unit: 人, example: "667", role: self,
         constraints: {minimum: "0"}}

      # Those who voted, broken down by where they voted.
      - {name: 中心会场, title: Central venue, type: integer, unit: 人, example: "430", role: centre,
         constraints: {minimum: "0"}}
      - {name: 投票站, title: Polling station, type: integer, unit: 人, example: "240", role: station,
         constraints: {minimum: "0"}}
      - {name: 流动票箱, title: Mobile ballot box, type: integer, unit: 人, example: "32", role: box,
         constraints: {minimum: "0"}}

      # How many people voted for others, and the most proxy votes that one of them cast.
      - {name: 受托人数, title: Proxy holders, type: integer, unit: 人, example: "18", role: holders,
         constraints: {minimum: "0"}}
      - {name: 一人最多受托, title: Most proxies held by one person, type: integer, unit: 人, example: "3",
         role: most_held, constraints: {minimum: "0"}}

      # Whether any candidate cast a proxy vote.
      # 是 = Yes, 否 = No
      - {name: 候选人受托, title: Candidate held a proxy, type: string, example: 否,
         constraints: {enum: [是, 否]}}

      # Those who voted, as a percentage of the registered voters.
      - {name: 参选率, title: Turnout rate, type: number, unit: "%", example: "86.45",
         constraints: {minimum: "0", maximum: "100"}}

      # How many ballots were handed out, and how many came back.
      - {name: 发出选票, title: Ballots issued, type: integer, unit: 张, example: "702", role: issued,
         constraints: {minimum: "0"}}
      - {name: 收回选票, title: Ballots returned, type: integer, unit: 张, example: "700", role: returned,
         constraints: {minimum: "0"}}

      # The returned ballots, divided into valid, spoilt and blank ones.
      - {name: 有效票, title: Valid ballots, type: integer, unit: 张, example: "688", role: valid,
         constraints: {minimum: "0"}}
      - {name: 废票, title: Spoilt ballots, type: integer, unit: 张, example: "12", role: invalid,
         constraints: {minimum: "0"}}
      - {name: 弃权票, title: Blank ballots, type: integer, unit: 张, example: "0", role: abstained,
         optional: true, constraints: {minimum: "0"}}
    primaryKey: [轮次]

    # A file may omit "Voting date". "Round" defaults to "First ballot". "Voting date" defaults to the
    # header's "Election date". A single row may be written in the header. A blank form asks for "Registered
    # voters" and "Voted".
    short:
      ask: [登记选民, 参加投票]
      defaults: {轮次: 首次投票}
      in_head: true
      from_head: {投票日: 选举日}
      may_lack: [投票日]
      implied_by: 候选人

  # Seats to fill: one row for each post in each round.
  职数:
    title: 应选职数
    fields:
      # The round, with the same values as above.
      - {name: 轮次, title: Round, type: string, example: 首次投票, role: round,
         constraints: {required: true, enum: [首次投票, 另行选举, 再次投票]}}

      # The post, such as chair (主任), and its number of seats.
      - {name: 职务, title: Post, type: string, example: 主任, role: post, constraints: {required: true}}
      - {name: 应选, title: Seats, type: integer, unit: 人, example: "1", role: seats,
         constraints: {required: true, minimum: "1"}}
    primaryKey: [轮次, 职务]

    # "Round" defaults to "First ballot". If this part is absent, its checks are skipped.
    short:
      defaults: {轮次: 首次投票}
      optional: true

  # Candidates: one row for each candidate for a post in a round.
  候选人:
    title: 候选人得票
    fields:
      # The round, with the same values as above.
      - {name: 轮次, title: Round, type: string, example: 首次投票, role: round,
         constraints: {required: true, enum: [首次投票, 另行选举, 再次投票]}}

      # The post, and the candidate's name, which is public.
      - {name: 职务, title: Post, type: string, example: 主任, role: post, constraints: {required: true}}
      - {name: 姓名, title: Name, type: string, example: 甲某某, role: candidate,
         constraints: {required: true, maxLength: 60}}

      # Used to check that a woman was elected.
      # 男 = Male, 女 = Female
      - {name: 性别, title: Sex, type: string, example: 女, role: sex, constraints: {enum: [男, 女]}}

      # Whether the name was on the ballot, or voters wrote it in.
      # 正式候选人 = Formal candidate, 另选人 = Write-in
      - {name: 提名, title: Nomination, type: string, example: 正式候选人, role: nominated,
         constraints: {enum: [正式候选人, 另选人]}}

      # Whether the candidate is a close relative of another member of the committee.
      # 没有 = None, 与其他成员是近亲属 = Close relative of another member
      - {name: 近亲属, title: Close relative, type: string, example: 没有,
         constraints: {enum: [没有, 与其他成员是近亲属]}}

      # The votes for and against the candidate, and the abstentions.
      - {name: 得票, title: Votes, type: integer, unit: 票, example: "421", role: votes,
         constraints: {required: true, minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 票, example: "120", role: against,
         constraints: {minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 票, example: "30", role: abstained,
         constraints: {minimum: "0"}}

      # Whether the candidate won.
      # 当选 = Elected, 未当选 = Not elected, 进入另行选举 = Goes to a further election
      - {name: 结果, title: Result, type: string, example: 当选, role: outcome,
         constraints: {required: true, enum: [当选, 未当选, 进入另行选举]}}

      # Anything else about the candidate's result.
      - {name: 备注, title: Remarks, type: string, optional: true, constraints: {maxLength: 200}}
    primaryKey: [轮次, 职务, 姓名]

    # A file may omit "Post", "Result" and "Remarks". It may omit "Votes" only for everybody, and only if it
    # says who won. "Round" defaults to "First ballot". A blank form asks for "Name", "Post", "Votes" and
    # "Result".
    short:
      ask: [姓名, 职务, 得票, 结果]
      may_lack: [职务, 得票, 结果, 备注]
      defaults: {轮次: 首次投票}

  # Announcements: one row for each public notice.
  公告:
    title: 公告
    fields:
      # What the notice announces, its date and its text.
      - {name: 类型, title: Type, type: string, example: 选举日公告, role: lead, constraints: {required: true}}
      - {name: 日期, title: Date, type: date, example: "2026-03-15", role: date, constraints: {required: true}}
      - {name: 内容, title: Content, type: string, constraints: {maxLength: 1000}}

  # Voter registration: one row for each villagers' group.
  选民登记:
    title: 各组选民
    fields:
      # The group, and its voters at the previous election.
      - {name: 组, title: Group, type: string, example: 一组, role: group,
         constraints: {required: true, maxLength: 30}}
      - {name: 上届, title: Previous election, type: integer, unit: 人, example: "130", role: before,
         constraints: {minimum: "0"}}

      # Voters who came of age, moved in or regained the vote, and those who left, died or lost it.
      - {name: 新增, title: Added, type: integer, unit: 人, example: "9", role: added,
         description: 满十八周岁、迁入、恢复权利的, constraints: {minimum: "0"}}
      - {name: 减少, title: Removed, type: integer, unit: 人, example: "4", role: removed,
         description: 迁出、死亡、被剥夺权利的, constraints: {minimum: "0"}}

      # The group's voters at this election.
      - {name: 本届, title: This election, type: integer, unit: 人, example: "135", role: count,
         constraints: {required: true, minimum: "0"}}
    primaryKey: [组]

  # Objections to the voter list: one row for each objection.
  名单意见:
    title: 对选民名单的意见
    fields:
      # When the objection was received, and what it says.
      - {name: 收到日, title: Date received, type: date, example: "2026-03-26", role: date,
         constraints: {required: true}}
      - {name: 意见, title: Comments, type: string, example: 漏登一人, role: lead,
         constraints: {required: true, maxLength: 60}}

      # When the decision was made and announced, and what was decided.
      - {name: 决定日, title: Decision date, type: date, example: "2026-03-27"}
      - {name: 公布日, title: Published, type: date, example: "2026-03-27"}
      - {name: 处理, title: Action taken, type: string, example: 补登, constraints: {maxLength: 60}}
    primaryKey: [收到日, 意见]

  # Election committee: one row for each member of the committee that runs the election.
  选举委员会:
    title: 选举委员会
    fields:
      # The member, and their post on that committee.
      - {name: 姓名, title: Name, type: string, example: 寅氏春禾, role: member,
         constraints: {required: true, maxLength: 20}}
      - {name: 职务, title: Post, type: string, example: 主任, constraints: {maxLength: 20}}

      # Whether a close relative is a candidate.
      # 是 = Yes, 否 = No
      - {name: 近亲属被提名, title: Close relative nominated, type: string, example: 否, role: relative,
         constraints: {enum: [是, 否]}}

      # When the member withdrew, and who took their place.
      - {name: 退出日, title: Date stepped down, type: date, example: "2026-04-02", role: left}
      - {name: 递补, title: Replaced by, type: string, constraints: {maxLength: 40}}
    primaryKey: [姓名]

  # Recall: one row for each vote on removing an official.
  罢免:
    title: 罢免
    fields:
      # The official's post and name.
      - {name: 职务, title: Post, type: string, example: 委员, role: post,
         constraints: {required: true, maxLength: 20}}
      - {name: 姓名, title: Name, type: string, example: 午氏山月, role: candidate,
         constraints: {required: true, maxLength: 20}}

      # The date of the petition.
      - {name: 提出日, title: Date raised, type: date, example: "2026-06-20", role: asked,
         constraints: {required: true}}

      # Who signed the petition.
      # 选民联名 = Joint request of voters, 户代表联名 = Joint request of household representatives,
      # 代表联名 = Joint request of representatives
      - {name: 联名, title: Joint request, type: string, example: 选民联名, role: by,
         constraints: {required: true, enum: [选民联名, 户代表联名, 代表联名]}}

      # How many signed, how many were entitled to, and the reason that they gave.
      - {name: 联名人数, title: People who signed, type: integer, unit: 人, example: "118", role: signers,
         constraints: {required: true, minimum: "1"}}
      - {name: 有权联名, title: People entitled to sign, type: integer, unit: 人, example: "402",
         role: eligible, constraints: {required: true, minimum: "1"}}
      - {name: 理由, title: Reason, type: string, example: 半年没有到岗, constraints: {maxLength: 200}}

      # How the official responded.
      # 书面申辩 = Written defence, 当场申辩 = Defence on the spot,
      # 本人放弃申辩 = Defence waived by the person
      - {name: 申辩, title: Defence, type: string, example: 当场申辩,
         constraints: {enum: [书面申辩, 当场申辩, 本人放弃申辩]}}

      # The date of the vote, and the numbers of voters and ballots.
      - {name: 投票日, title: Voting date, type: date, example: "2026-07-11", role: date,
         constraints: {required: true}}
      - {name: 登记选民, title: Registered voters, type: integer, unit: 人, example: "402", role: registered,
         constraints: {required: true, minimum: "1"}}
      - {name: 参加投票, title: Voted, type: integer, unit: 人, example: "311", role: voted,
         constraints: {required: true, minimum: "0"}}
      - {name: 收回选票, title: Ballots returned, type: integer, unit: 张, example: "310", role: returned,
         constraints: {required: true, minimum: "0"}}

      # The returned ballots, broken down by how they were marked.
      - {name: 同意, title: In favour, type: integer, unit: 票, example: "204", role: "yes",
         constraints: {required: true, minimum: "0"}}
      - {name: 反对, title: Against, type: integer, unit: 票, example: "88", role: "no",
         constraints: {required: true, minimum: "0"}}
      - {name: 弃权, title: Abstained, type: integer, unit: 票, example: "14", role: abstained,
         constraints: {required: true, minimum: "0"}}
      - {name: 废票, title: Spoilt ballots, type: integer, unit: 张, example: "4", role: invalid,
         constraints: {required: true, minimum: "0"}}

      # Whether the official was removed.
      # 罢免通过 = Recall passed, 罢免未通过 = Recall not passed
      - {name: 结果, title: Result, type: string, example: 罢免通过, role: outcome,
         constraints: {required: true, enum: [罢免通过, 罢免未通过]}}
    primaryKey: [职务, 姓名, 投票日]

# A file may omit "Name" and "Election date". A blank form asks for "Name", "Type", "Election date" and "Total
# seats".
short:
  ask: [名称, 类型, 选举日, 应选总数]
  may_lack: [名称, 选举日]

# How the record is published.
disclosure:
  # Other names for a village's folder of these records, besides the item's name and title.
  folders: [elections, 选举]
  category: election
  # Who was elected, with how many votes, and did they win a majority?
  question: 谁当选了，得了多少票，过半没有？
  layout: election
  # A record may also be a tally in a CSV file.
  other_formats: [csv]
  cadence: event
  applies_to: [village, community]
  # The articles in law/ that require publication (logged)
  basis: {village: [VC18-15, VC25-18, VC25-19, VC25-23], community: [RC25-19, RC25-20]}

  # The calendar and the home page announce the date of the vote.
  reminders:
    - {on: 选举日, say: "{名称}投票"}

  # Questions that the site answers by citing the law.
  guides:
    # Can someone else vote for me?
    proxy:
      asked: [能不能委托别人投票？, 在外打工回不来怎么投票, 可以代投票吗, 能不能委托投票, 可以委托投票吗, 能不能叫人代投票]
      articles: {village: [VC18-15-proxy, VC25-18-proxies, VC25-18-holder], community: [RC25-19-proxies, RC25-19-holder, RC25-19-none]}
    # How often are elections held?
    term:
      asked: [几年选一次？, 多久换届一次]
      articles: {village: [VC18-11-term, VC25-14-term], community: [RC25-14-term]}

  # Sentences that are computed from a record, for its page and for search.
  answers:
    # How many people voted?
    turnout:
      question: 选举有多少人投票？
      part: 投票
      where: {轮次: [首次投票]}
      say: "首次投票登记选民 {登记选民}，参加投票 {参加投票}。"
      also:
        - {part: 投票, where: {轮次: [首次投票]}, say: "参加投票的人里，委托投票 {委托投票}。"}
        - {part: 投票, rows: each, where: {轮次: [另行选举, 再次投票]}, say: "{轮次}参加投票 {参加投票}。"}
      heading: 参加首次投票
      figure: 参加投票

  # What is checked, besides the fields' types and constraints. A rule with `articles` takes its limit from
  # law/, and applies only where and when one of those articles is in force.
  laws:
    # [warning] The voter list is published at least 20 days before the vote. In Zhejiang's villages, the
    # candidates are announced at least 5 days before it.
    gaps:
      rules:
        - {from: 选民名单公布日, to: 选举日, articles: {village: [VC18-14, VC25-17], community: [RC25-17]}}
        - {from: 候选人公布日, to: 选举日, articles: {village: [ZJE20-18, ZJE25-17]}}

    # [warning] The handover takes at most 10 days from the vote, and an objection is decided within 3 days.
    # In Zhejiang's villages, a recall is voted on within 30 days of the petition.
    within:
      rules:
        - {from: 选举日, to: 移交日,
           articles: {village: [VC18-20-handover, VC25-24-handover], community: [RC25-25-handover]}}
        - {part: 名单意见, from: 收到日, to: 决定日,
           articles: {village: [VC25-17-objection], community: [RC25-17-objection]}}
        - {part: 罢免, from: 提出日, to: 投票日, articles: {village: [ZJE20-35, ZJE25-33]}}

    # [warning] The term lasts at most five years.
    terms:
      rules:
        - {from: 任期起, to: 任期止,
           articles: {village: [VC18-11-term, VC25-14-term], community: [RC25-14-term]}}

    # [warning] In a village, a by-election's term ends with that of the general election.
    same_term:
      rules:
        - {from: 任期起, to: 任期止, where: {类型: [补选]}, item: election, other_from: 任期起,
           other_to: 任期止, other_where: {类型: [换届]}, articles: {village: [VC25-23]}}

    # [warning] The election committee is formed first; then come the joint review, the list of candidates,
    # the vote and the result. The handover does not precede the vote. The dates of each objection and recall
    # are in order.
    date_order:
      rules:
        - {dates: [选举委员会产生日, 联审日, 候选人公布日, 选举日, 结果公布日]}
        - {dates: [选举日, 移交日]}
        - {part: 名单意见, dates: [收到日, 决定日, 公布日]}
        - {part: 罢免, dates: [提出日, 投票日]}

    # [warning] Notices are in order of date.
    ascending: {rules: [{part: 公告, column: 日期}]}

    # [warning] A general election fills 3 to 7 seats in a village, and 5 to 9 in an urban community.
    sizes:
      rules:
        - {number: 应选总数, where: {类型: [换届]},
           articles: {village: [VC18-6-size, VC25-8-size], community: [RC25-8-size]}}

    # [error] The seats of the first round add up to the total number of seats.
    part_totals: {rules: [{stated: 应选总数, part: 职数, of: 应选, where: {轮次: [首次投票]}}]}

    # [error] In a recall, the votes for and against, abstentions and spoilt ballots add up to the ballots
    # returned.
    sums:
      rules:
        - {part: 罢免, is: 收回选票, of: [同意, 反对, 弃权, 废票]}

    # [error] In a recall, no more people signed or voted than were entitled to, and ballots do not outnumber
    # voters.
    limits:
      rules:
        - {part: 罢免, less: 联名人数, more: 有权联名}
        - {part: 罢免, less: 参加投票, more: 登记选民}
        - {part: 罢免, less: 收回选票, more: 参加投票}

    # [warning] Nobody casts more than three proxy votes.
    ceilings:
      rules:
        - {part: 投票, column: 一人最多受托,
           articles: {village: [VC25-18-proxies], community: [RC25-19-proxies]}}

    # [warning] No candidate casts a proxy vote, and no winner is a close relative of another member.
    forbidden:
      rules:
        - {part: 投票, where: {候选人受托: [是]},
           articles: {village: [VC25-18-holder], community: [RC25-19-holder]}}
        - {part: 候选人, where: {近亲属: [与其他成员是近亲属], 结果: [当选]},
           articles: {village: [VC25-8-relatives], community: [RC25-8-relatives]}}

    # [warning] A village's general election is open to all voters, not just to representatives.
    deciders:
      rules:
        - {column: 选举方式, date: 选举日, where: {类型: [换届]},
           articles: {village: [VC18-11-direct, VC25-14-direct]}}

    # [error] The turnout equals those who voted, as a percentage of the registered voters.
    ratios: {rules: [{part: 投票, is: 参选率, of: 参加投票, base: 登记选民}]}

    # [error] The counts of voters and ballots are consistent, and each breakdown adds up. No candidate has
    # more votes than there are valid ballots, and no post has more winners than seats. The groups' voters add
    # up to the registered voters. (Logged.)
    ballots: {rounds: 投票, seats: 职数, results: 候选人, elected: 当选, roll: 选民登记}

    # [warning] In the first round, more than half of the registered voters voted, and each winner has the
    # votes of more than half of those who voted. A further election needs a third of the ballots. An election
    # by residents' representatives needs a turnout of more than two thirds.
    majority: {rounds: 投票, seats: 职数, results: 候选人, first: 首次投票, again: 另行选举, elected: 当选}

    # [warning] Candidates outnumber seats, the most votes win, and a runoff is between the best-placed
    # losers. A general election elects a woman. Candidates and their relatives have left the election
    # committee. The result is announced on the date of the vote, and a late election has an approval.
    # `single` lists the names of the chair's post, which has one seat. Too many votes or winners for that
    # seat are an error.
    contest: {rounds: 投票, seats: 职数, results: 候选人, committee: 选举委员会, first: 首次投票,
              elected: 当选, whole: 换届, woman: 女, relative: 是, without: [不提名候选人],
              single: [主任, 村主任, 村委会主任, 村民委员会主任, 居委会主任, 居民委员会主任]}

    # [warning] Enough people signed and voted, and the result agrees with the votes. In a village, a fifth of
    # the voters or a third of the representatives must sign, more than half must vote, and more than half of
    # those must agree.
    recall: {part: 罢免, representatives: 代表联名, passed: 罢免通过}
