# Words by which cunwu recognises the files and questions of ../volunteer.yaml. See ../README.md.
fields:
  活动:  # Activities
    aliases: [活动内容, 活动名称, 服务内容, 服务项目]
  人数:  # Number of people
    aliases: [参加人数, 参与人数, 志愿者人数]
  人均时长:  # Hours per person
    aliases: [时长, 服务时长, 每人时长]
disclosure:
  answers:
    summary:
      asked: [志愿者做了哪些事, 志愿服务多少小时]
