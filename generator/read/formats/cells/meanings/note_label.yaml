# A label that introduces a remark, which may speak of other places and times.
en:
  words: [note, notes, remark, remarks, comment, comments, nb, n.b., explanation]
zh:
  words: [注, 备注, 附注, 说明, 填表说明, 编制说明]
