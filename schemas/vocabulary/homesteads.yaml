# Words by which cunwu recognises the files and questions of ../homesteads.yaml. See ../README.md.
fields:
  组:  # Group
    aliases: [组别, 村民小组, 村组, 社, 小组, 所在组]
  申请人:  # Applicant
    aliases: [申请户主, 申请人姓名, 建房户, 建房人, 户主, 户主姓名]
  建房类型:  # Kind of building
    aliases: [建设类型, 建房性质, 建设性质]
  位置:  # Position of plate
    aliases: [用地位置, 建房位置, 建房地点, 宅基地位置, 小地名]
  申请面积:  # Area applied for
    aliases: [申请用地面积, 拟用地面积]
  批准面积:  # Area approved
    aliases: [批准用地面积, 宅基地面积, 审批面积]
  地类:  # Class of land
    aliases: [用地类型, 土地类型]
  转用文号:  # Conversion permit
    aliases: [农转用批文, 农转用文号]
  讨论日:  # Discussed on
    aliases: [讨论日期, 讨论通过日期]
  公示起:  # Displayed from
    aliases: [公示开始日期]
  公示止:  # Displayed until
    aliases: [公示结束日期]
  批准日:  # Approval date
    aliases: [批准日期, 批准时间, 审批日期, 审批时间]
  批准书号:  # Permit number
    aliases: [批准文号, 宅基地批准书号]
disclosure:
  # Other titles that clerks give this record.
  called: [宅基地批准, 宅基地台账, 建房审批, 农房审批]
  answers:
    summary:
      asked: [宅基地, 宅基地批了多少, 宅基地批了几户, 批了几户宅基地, 最近批了几户宅基地]
