# The status of a whole table or text that does not count: turned down, withdrawn, provisional or never real.
en:
  words: [rejected, refused, declined, denied, turned down, voted down, defeated, not approved, not adopted,
    not passed, not accepted, disallowed, void, voided, cancelled, canceled, annulled, invalidated, nullified,
    overturned, revoked, rescinded, repealed, withdrawn, superseded, obsolete, declared invalid, do not use,
    do not publish, not for publication, sample data, sample ballot, sample figures, sample only, example only, example data, specimen,
    test data, dummy, mock, fictitious, rehearsal, practice run, practice count, practice vote, practice ballot,
    practice election, dry run, trial run, for training, training exercise, provisional, preliminary]
  alone: [example, sample, template, test, invalid]
  except: [cash withdrawn, rejected ballots, rejected votes, ballots rejected, void ballots, void votes,
    cancelled ballots, withdrawn candidate, withdrawn candidates]
zh:
  words: [作废, 废止, 废弃, 否决, 驳回, 未通过, 不通过, 未获通过, 未获批, 未批准, 未予批准, 已撤销, 被撤销, 已撤回,
    已取消, 结果无效, 选举无效, 宣布无效, 请勿使用, 样表, 样例, 示例, 测试数据, 模拟, 演练, 练习, 培训用, 初步]
  alone: [模板, 样本, 测试, 无效]
  except: [票作废, 据作废, 证作废, 作废票, 作废选票, 一票否决]
