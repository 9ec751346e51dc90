# Words by which cunwu recognises the files and questions of ../audit_result.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [审计查出什么问题, 干部的账审过没有, 审计结果, 问题整改了没有]
