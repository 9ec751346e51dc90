# 村务公开：合并请求自动检查并给出预览，进入主分支后自动生成、核对、发布。
# 怎样设置、密钥存在哪里、令牌过期了怎么办，见手册的「放到别处」：cunwu docs ../手册
# 要 GitLab 16.11 或更新的。
image: $CUNWU_IMAGE
stages: [check, publish]
workflow:
  auto_cancel:
    on_new_commit: interruptible # 排队的推送不取消，各查各的
variables:
  CUNWU_IMAGE: python:3.12-bookworm # 取不到的，在项目的 Variables 里写自己的镜像
  GIT_DEPTH: "0" # 更正记录和公开日志都要全部历史
  # 作业的文件夹用完就删，不留给合并请求的作业：public 里有正在公示的名单
  GIT_STRATEGY: clone
  FF_ENABLE_JOB_CLEANUP: "true"
  PIP_CACHE_DIR: $CI_PROJECT_DIR/.cache/pip
default:
  interruptible: true
  before_script:
    - sh ci/install.sh
  cache:
    key: cunwu
    paths: [.cache/pip, site, build/state]
检查:
  stage: check
  timeout: 20 minutes
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  cache:
    key: cunwu
    policy: pull
    paths: [.cache/pip, site, build/state]
  script:
    - git fetch --quiet origin "+refs/heads/$CI_MERGE_REQUEST_TARGET_BRANCH_NAME:refs/cunwu/target"
    - code=0
    # 谁提的合并请求算谁的，不是谁点了运行
    - >-
      who=$(curl --silent --fail --header "PRIVATE-TOKEN: $CUNWU_COMMENT"
      "$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID" |
      python3 -c 'import json, sys; print(json.load(sys.stdin)["author"]["username"])' 2>/dev/null) || who=
    - sh ci/check.sh refs/cunwu/target "$CI_COMMIT_SHA" "${who:-不知道是谁}" || code=$?
    - >-
      CUNWU_TOKEN="$CUNWU_COMMENT" cunwu comment build/check/comment.md --host gitlab
      --api "$CI_API_V4_URL" --repository "$CI_PROJECT_ID" --number "$CI_MERGE_REQUEST_IID"
    - exit $code
  artifacts:
    when: always
    expire_in: 1 week
    expose_as: preview # 只能用英文字母
    paths: [site/]
    reports:
      codequality: build/check/gitlab.json
      junit: build/check/junit.xml
# GitLab 17.6 起可以用 pages: true 代替这个作业名；更早的只认作业名。见手册的「放到别处」。
pages:
  stage: publish
  timeout: 40 minutes
  interruptible: false
  resource_group: publish
  rules:
    - if: $CUNWU_BUCKET
      when: never
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  environment:
    name: production
    url: $CI_PAGES_URL
  variables:
    CUNWU_STAGED: "1"
    CUNWU_PAGES: gitlab # GitLab 自己不压缩：旁边有 .gz，才发压缩的
    FF_USE_FASTZIP: "true" # 有了它，下面两行才起作用
    CACHE_COMPRESSION_LEVEL: fastest # 缓存已经压缩过
    ARTIFACT_COMPRESSION_LEVEL: fast # 完全不压缩，可能超过上传的上限
    RUNNER_SCRIPT_TIMEOUT: 30m # 整个作业超时，after_script 就不运行了
  before_script:
    # 最新的提交，不是触发这次运行的那一个
    - git fetch --quiet origin "refs/heads/$CI_DEFAULT_BRANCH"
    - git checkout --quiet -B "$CI_DEFAULT_BRANCH" FETCH_HEAD
    - sh ci/install.sh
  script:
    - git config user.name cunwu
    - git config user.email role@desk.invalid
    # GitLab 给的文件谁都能读，末尾也可能没有换行，ssh-keygen 不收
    - |
      if [ -n "$CUNWU_KEY" ]; then
        mkdir -p build
        key=$(mktemp "$PWD/build/key.XXXXXX")
        { cat "$CUNWU_KEY" && echo; } | tr -d '\r' >"$key"
        export CUNWU_KEY="$key"
      fi
    # 没有 CUNWU_TOKEN，就用作业自带的令牌推送（GitLab 18.4 起），不用定期换新
    - |
      if [ -n "$CUNWU_TOKEN" ]; then
        git remote set-url origin "$(printf '%s' "$CI_PROJECT_URL.git" | sed "s#://#://cunwu:$CUNWU_TOKEN@#")"
        git config --replace-all credential.helper "" # 不让这台机器的凭据管理器存下令牌
      fi
    - '[ -n "${CUNWU_BUCKET:-}" ] || export CUNWU_SITE_URL="$CI_PAGES_URL"'
    - CUNWU_BRANCH="$CI_DEFAULT_BRANCH" sh ci/publish.sh "$CI_PROJECT_DIR/build/www"
    - |
      if [ -n "${CUNWU_BUCKET:-}" ]; then
        [ ! -f build/problems ] || exit 1 # 要有人处理，见上面
        exit 0
      fi
    # 把各村的文件夹移到链接的位置，比复制快
    - |
      rm -rf public build/www/current/.until
      for link in $(find build/www/current/ -type l); do
        folder=$(cd "$link" && pwd -P) && rm "$link" && mv "$folder" "$link" || exit 1
      done
      mv "$(cd build/www/current && pwd -P)" public
  after_script:
    # 成功的作业，随后还要上传 public
    - case "${CI_JOB_STATUS:-}" in failed | canceled | timedout) rm -rf public ;; esac
    - sh ci/clean.sh
    - '[ -z "${CUNWU_TOKEN:-}" ] || git remote set-url origin "$CI_PROJECT_URL.git"'
  artifacts:
    paths: [public, build/problems] # 后一个只在发布留下问题时才有
    access: developer # 里面有正在公示的名单：只给开发者看，一天后删去；网站照常公开
    expire_in: 1 day
存储桶: # 写了变量 CUNWU_BUCKET，网站就放进这个存储桶，不用 Pages
  extends: pages
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CUNWU_BUCKET
  environment: production
  artifacts: null
核对上线的网站:
  stage: .post
  timeout: 20 minutes
  before_script: []
  cache: []
  dependencies: [pages]
  rules:
    - if: $CUNWU_BUCKET
      when: never
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  allow_failure:
    exit_codes: 2
  script:
    - sh ci/served.sh "$CI_PAGES_URL" || exit $?
  after_script:
    - rm -rf public
这次推送有没有带来错误:
  stage: .post
  timeout: 20 minutes
  interruptible: false
  cache: []
  dependencies: []
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH && $CI_PIPELINE_SOURCE == "push"
  script:
    - cunwu check --range "$CI_COMMIT_BEFORE_SHA..$CI_COMMIT_SHA" --pushed
每夜运行:
  stage: .post
  timeout: 5 minutes
  before_script: []
  cache: []
  dependencies: []
  variables:
    GIT_STRATEGY: none
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  allow_failure:
    exit_codes: 2
  script:
    - |
      plans=$(curl --silent --fail --header "PRIVATE-TOKEN: $CUNWU_COMMENT" \
        "$CI_API_V4_URL/projects/$CI_PROJECT_ID/pipeline_schedules?scope=active") || {
        echo "查不到 Build → Pipeline schedules 里的定时，新的名单先不上网：请设置或换新 CUNWU_COMMENT"
        exit 2
      }
      printf '%s' "$plans" | tr '{' '\n' | grep -E '"cron": ?"[^"]* \* \* \*"' |
        grep -Eq "\"ref\": ?\"(refs/heads/)?$CI_DEFAULT_BRANCH\"" || {
        echo "主分支没有每天定时的运行，期满的名单不会下线：请照手册的「放到别处」，在 Build → Pipeline schedules 建一个"
        exit 1
      }
