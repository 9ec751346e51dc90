# The salted hash of the list, written by cunwu privacy seal. Do not edit.
rows: "6"
totals:
  金额: "1180.00"
standard:
  亩: "40.00"
root: 41e3b05978e6de195bd748c5688d9f203dde817ab4bd89f26bfa31550b4aa7eb
