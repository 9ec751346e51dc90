# Nine election disclosures. Nine things that voters should be able to see about an election, with the date
# and place each was disclosed.
name: election_openness
title: 选举九个公开
description: 一次选举应当让选民看到的九件事，各在哪一天、哪里公开
vocabulary: vocabulary/election_openness.yaml
fields:
  - {name: 名称, title: Name, type: string, example: 第十二届村民委员会换届选举九个公开, role: lead, constraints: {required: true, maxLength: 60}}
  - {name: 选举日, title: Election date, type: date, example: "2026-04-18", role: date, constraints: {required: true}}
  - {name: 公开主体, title: Disclosed by, type: string, example: 村民选举委员会, constraints: {required: true, maxLength: 200}}
  - {name: 查询, title: Where to ask, type: string, example: 村委会公开栏, constraints: {maxLength: 200}}
parts:
  # Disclosure
  公开:
    title: 九个公开
    fields:
      # 选举日 = Election date, 选举委员会名单 = Election committee members, 选民名单 = Voter list,
      # 职数和资格条件 = Seats and qualifications, 提名办法 = How candidates are nominated,
      # 候选人名单 = Candidate list, 投票时间地点和方式 = Time, place and way of voting,
      # 工作人员名单 = List of staff, 选举结果 = Election results
      - {name: 事项, title: Matter, type: string, example: 选举日, role: stage, constraints: {required: true, enum: [选举日, 选举委员会名单, 选民名单, 职数和资格条件, 提名办法, 候选人名单, 投票时间地点和方式, 工作人员名单, 选举结果]}}
      - {name: 公开日, title: Date disclosed, type: date, example: "2026-03-15", role: date, constraints: {required: true}}
      - {name: 地点, title: Place, type: string, example: 村委会公开栏, constraints: {required: true, maxLength: 60}}
      - {name: 说明, title: Note, type: string, example: 选举日公告, constraints: {maxLength: 200}}
    primaryKey: [事项]
disclosure:
  category: election
  question: 换届的九件大事，哪一天贴出来的，贴在哪里？
  layout: document
  cadence: event
  applies_to: [village, community]
  basis: {village: [VC18-30, VC25-18, VC25-35], community: [RC25-17, RC25-34]}
  answers:
    summary:
      part: 公开
      say: "从{公开日:smallest}到{公开日:largest}陆续贴出。"
      also:
        - {part: 公开, say: "贴在：{地点:list}。"}
  laws:
    stages: {part: 公开, stage: 事项, date: 公开日, order: [选举日, 选举委员会名单, 选民名单, 职数和资格条件, 提名办法, 候选人名单, 投票时间地点和方式, 工作人员名单, 选举结果]}
