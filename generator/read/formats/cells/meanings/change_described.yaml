# In an amendment: a sentence describes a change, and is not the new wording of an article.
en:
  words: [is amended, are amended, be amended, is changed, are changed, is replaced, are replaced, is repealed,
    are repealed, is deleted, are deleted, is added, are added, is inserted, to read, shall read, now reads,
    the words, the following sentence, this amendment, raised from, lowered from, increased from, reduced from,
    changed from, changes from]
zh:
  words: [修改为, 修订为, 改为, 改成, 调整为, 删去, 删除, 废止, 增加一条, 增加一款, 增加一项, 本修正案, 本决定, 本补充规定]
