# Words with which the preamble or the closing provision of village rules says why and how they apply.
en:
  words: [apply to, applies to, take effect, takes effect, come into force, in order to, so that, agree to, shall,
    must, may not, conflict, override, not covered, not limited]
zh:
  words: [制定, 制订, 订立, 施行, 生效, 适用, 遵守, 解释, 未尽事宜, 抵触, 为了, 不得, 不准, 不许]
