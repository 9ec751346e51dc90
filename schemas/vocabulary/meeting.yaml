# Words by which cunwu recognises the files and questions of ../meeting.yaml. See ../README.md.
fields:
  地点:  # Place
    fillers: [会议, 开会]
disclosure:
  # Other titles that clerks give this record.
  called: [会议记录]
  answers:
    summary:
      asked: [最近开会定了什么, "{议题}多少人同意"]
