# Words by which cunwu recognises the files and questions of ../village_rules.yaml. See ../README.md.
# Columns or keys that are left off the site without a warning.
unshown: [村, 村名, 村庄, 行政村, 乡镇, 年度, 年份, village, village_name, township, county, year]
short:
  # Other keys that a file may use for each field or part.
  keys:
    名称: [标题, name, title]
    通过日期: [
      通过日, 通过时间, 表决日期, 日期, date, adopted, adopted_on, adopted_date, adoption_date, date_adopted,
      passed, passed_on, approved_on]
    施行日期: [
      生效日期, 实施日期, 执行日期, 生效时间, 施行时间, effective, effective_date, effective_from,
      in_force_from]
    发布: [发布单位, 制定单位, 落款, issued_by]
    序言: [前言, preamble, introduction]
    通过方式: [会议, 通过会议, 通过机构, 通过机关, 表决方式, meeting, adopted_by, approved_by, passed_by]
    表决情况: [表决, 表决结果, vote]
    备案机关: [备案, 备案单位, filed_with]
    版本: [version, edition]
    适用范围: [scope]
    备注: [说明, note, notes, remarks, description]
    条款: [
      条文, 条目, 规定, 规约, 内容, 正文, 章节, 章, articles, rules, clauses, chapters, sections, provisions,
      text, content]
    步骤: [制定过程, stages]
    表决: [表决情况, 表决结果, vote, votes]
parts:
  条款:  # Articles
    short:
      # Other keys that a file may use for each field or part.
      keys:
        条: [序号, 编号, number, "no", id, article]
        标题: [名称, 主题, 事项, title, heading, name, topic]
        内容: [正文, 条文, 项, 款, 子项, 细则, text, content, body, rule, description, points, items]
        章: [章节, 章名, 类别, chapter, section, category]
  步骤:  # Step
    fields:
      步骤:  # Step
        spellings:
          征集民意: [gathering views]
          拟定草案: [drafting]
          提请审核: [put up for review]
          审议表决: [debate and vote]
          备案公布: [filing and publication]
    short:
      # Other keys that a file may use for each field or part.
      keys:
        步骤: [stage, step]
        日期: [date]
        说明: [note]
  表决:  # Vote
    fields:
      会议:  # Meeting
        spellings:
          村民会议: [
            村民大会, 全体村民会议, 全体村民大会, village assembly, villagers assembly, village meeting]
          村民代表会议: [村民代表大会, 村民代表会, representative assembly]
    short:
      # Other keys that a file may use for each field or part.
      keys:
        会议: [通过会议, meeting]
        日期: [date]
        应到: [应到人数, eligible, members]
        实到: [实到人数, 参会人数, 到会人数, present, attendees, attendance]
        同意: [赞成, 赞成票, 同意票, 同意人数, 赞成人数, for, votes_for, in_favour, in_favor]
        反对: [反对票, 反对人数, against, votes_against]
        弃权: [弃权票, 弃权人数, abstain, abstained, abstentions]
disclosure:
  answers:
    summary:
      asked: [
        村规民约有几条, 村规民约是什么, 村里有什么规矩, 村规民约什么时候开始施行, 现在的村规是哪一版,
        居民公约有几条]
    adopted:
      asked: [村规民约是哪天通过的, 村规民约是什么时候定的, 居民公约是哪天通过的]
