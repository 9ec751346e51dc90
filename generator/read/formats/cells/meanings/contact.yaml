# The heading of a column that says whom to contact. In a notice that is an officer, and in a ledger it is
# whoever paid or was paid.
en:
  words: [contact, contacts]
  fillers: [person, persons, name, names]
zh:
  words: [联系人]
  fillers: [姓名]
