# The heading of a column that names who gave money or goods.
en:
  words: [donor, donors, donated by, given by, giver, contributor, contributors, sponsor, sponsors, benefactor]
zh:
  words: [捐赠者, 捐款者, 捐助者, 捐资者, 捐献者, 赞助者, 捐赠方, 捐款方, 赞助方]
