# Words that say who prepared, approved or signed a table. The value says where the signer's name is if no
# colon follows the words.
en:
  words: {
    approved by: after, authorised by: after, authorized by: after, prepared by: after, compiled by: after,
    checked by: after, reviewed by: after, audited by: after, verified by: after, certified by: after,
    examined by: after, signed by: after, signed off by: after, witnessed by: after, submitted by: after,
    signed: label, signature: label, approval: label, approver: label, preparer: label, reviewer: label,
    auditor: label, accountant: label, treasurer: label, clerk: label, chair: label}
zh:
  words: {
    审核: before, 复核: before, 审批: before, 批准: before, 审定: before, 审核通过: before, 制表: before,
    编制: before, 填表: before, 签字: before, 签名: before,
    审核人: label, 复核人: label, 审批人: label, 批准人: label, 制表人: label, 编制人: label, 填表人: label,
    经办人: label, 负责人: label, 审核单位: label, 审批单位: label, 监督单位: label, 会计: label, 出纳: label,
    报账员: label, 主任: label, 书记: label, 理事长: label, 监事长: label}
  except: [已审核, 未审核, 待审核]
