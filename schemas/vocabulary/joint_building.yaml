# Words by which cunwu recognises the files and questions of ../joint_building.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [共建单位办了什么, 认领的事办成没有]
