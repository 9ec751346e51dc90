# In a title: the text is the whole of the rules, after a revision.
en:
  words: [amended, revised, restated, consolidated, full text, new edition]
zh:
  words: [修订, 修正本, 修正版, 修改版, 全文, 新版]
