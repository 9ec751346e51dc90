# 村务公开（Gitea、Forgejo）：合并请求自动检查并给出预览，进入主分支后自动生成、核对、发布。
# 怎样设置、密钥存在哪里、令牌过期了怎么办，见手册的「放到别处」：cunwu docs ../手册
name: 村务公开
on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 20 * * *" # 北京时间每天 4:17：展示期过了的名单下线，逾期的标出来
permissions: # 从 Gitea 1.26 起，作业的令牌可以默认只读，所以各作业写明要什么权限
  contents: read
env:
  CUNWU_LANG: ${{ vars.CUNWU_LANG }} # en: the log and the comment in English
  CUNWU_MIRROR: ${{ vars.CUNWU_MIRROR }} # 软件包从哪里装，见 ci/install.sh
  CUNWU_WHEELS: ${{ vars.CUNWU_WHEELS }}
  REPOSITORY: ${{ github.repository }}
  SERVER: ${{ github.server_url }}
  # git 向本仓库的平台出示变量 TOKEN，不把它写进文件
  HELPER: '!f() { echo username=cunwu; echo "password=$TOKEN"; }; f'
jobs:
  check:
    name: 检查
    if: github.event_name == 'pull_request'
    runs-on: cunwu-check
    timeout-minutes: 20
    permissions:
      contents: read
      issues: write # 合并请求的评论也走工单的接口
      pull-requests: write
    steps:
      - name: 取出合并请求
        env:
          TOKEN: ${{ github.token }}
          HEAD: ${{ github.event.pull_request.head.sha }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: |
          git clone --quiet --no-checkout -c credential.helper= -c "credential.$SERVER.helper=$HELPER" "$SERVER/$REPOSITORY.git" .
          git fetch --quiet origin "refs/pull/$NUMBER/head"
          git checkout --quiet --detach "$HEAD"
      - name: 装上规定的版本
        run: |
          python3 -m venv .venv
          sh ci/install.sh .venv/bin/pip
      - name: 检查
        env:
          BASE: origin/${{ github.event.pull_request.base.ref }}
          HEAD: ${{ github.event.pull_request.head.sha }}
          WHO: ${{ github.event.pull_request.user.login }}
          CUNWU: .venv/bin/cunwu
          CUNWU_FORMAT: github
        run: sh ci/check.sh "$BASE" "$HEAD" "$WHO"
      - name: 写在合并请求下面
        if: always()
        env:
          CUNWU_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: >-
          .venv/bin/cunwu comment build/check/comment.md --host gitea
          --api "$SERVER/api/v1" --repository "$REPOSITORY" --number "$NUMBER"
      - name: 预览
        continue-on-error: true
        run: |
          python3 -m zipfile -c build/site.zip site
          size=$(wc -c <build/site.zip)
          sum=$(python3 -c 'import base64, hashlib, sys; print(base64.b64encode(hashlib.md5(sys.stdin.buffer.read()).digest()).decode())' <build/site.zip)
          list="${ACTIONS_RUNTIME_URL%/}/_apis/pipelines/workflows/$GITHUB_RUN_ID/artifacts"
          send() { curl --silent --show-error --fail --header "Authorization: Bearer $ACTIONS_RUNTIME_TOKEN" "$@"; }
          address=$(send --data '{"Type": "actions_storage", "Name": "preview", "RetentionDays": 7}' "$list" |
            python3 -c 'import json, sys; print(json.load(sys.stdin)["fileContainerResourceUrl"])')
          send --upload-file build/site.zip "$address&itemPath=preview/site.zip" --header "x-actions-results-md5: $sum" \
            --header "x-tfs-filelength: $size" --header "Content-Range: bytes 0-$((size - 1))/$size"
          send --request PATCH "$list?artifactName=preview"
  publish:
    name: 发布
    # 旧版的 Gitea 给每夜运行的 ref 可能只是 main
    if: github.event_name != 'pull_request' && (github.ref == 'refs/heads/main' || github.ref == 'main')
    runs-on: cunwu
    timeout-minutes: 30
    permissions:
      contents: write
    env:
      CUNWU_BUCKET: ${{ vars.CUNWU_BUCKET }} # 写了，网站就再放进这个存储桶
    steps:
      - name: 取出最新的提交，不是触发这次运行的那一个
        env:
          TOKEN: ${{ secrets.CUNWU_TOKEN || github.token }}
        run: git clone --quiet --branch main -c credential.helper= -c "credential.$SERVER.helper=$HELPER" "$SERVER/$REPOSITORY.git" .
      - name: 装上规定的版本
        run: |
          python3 -m venv .venv
          sh ci/install.sh .venv/bin/pip
      - name: 发布
        env:
          CUNWU: .venv/bin/cunwu
          CUNWU_FORMAT: github
          CUNWU_PRIVATE: ${{ secrets.CUNWU_PRIVATE }}
          SIGNING_KEY: ${{ secrets.CUNWU_KEY }}
          CUNWU_ENDPOINT: ${{ vars.CUNWU_ENDPOINT }}
          AWS_DEFAULT_REGION: ${{ vars.AWS_DEFAULT_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
          TOKEN: ${{ secrets.CUNWU_TOKEN || github.token }}
          TARGET: ${{ vars.CUNWU_TARGET }}
          CUNWU_AUDIT_SITE: "0" # 后面的步骤要用 site-audit 的，删去这一行
        run: |
          trap 'exit 1' INT TERM # 取消的时候等程序停下，不然它在清理以后还会写出名单
          trap 'sh ci/clean.sh' EXIT # 旧版的 runner 取消作业以后，不运行后面的步骤
          git config user.name cunwu
          git config user.email role@desk.invalid
          if [ -n "$SIGNING_KEY" ]; then
            mkdir -p build
            CUNWU_KEY=$(mktemp "$PWD/build/key.XXXXXX")
            export CUNWU_KEY
            printf '%s\n' "$SIGNING_KEY" | tr -d '\r' >"$CUNWU_KEY"
          fi
          # 上一次生成的网站留在这台机器上，没有变的不再生成；没有成功的不留
          kept="$HOME/.cache/cunwu-pipeline/$REPOSITORY"
          mkdir -p build "$kept"
          mv "$kept/site" . 2>/dev/null && mv "$kept/state" build || :
          rm -rf "$kept"
          sh ci/publish.sh "${TARGET:-/srv/cunwu}"
          mkdir -p "$kept" && mv site build/state "$kept" || :
          [ ! -f build/problems ] # 已经发布，但要有人处理，见上面
      - name: 删去名单和密钥
        if: always()
        run: sh ci/clean.sh
      - name: 这次推送有没有带来错误（其余的已经发布）
        if: github.event_name == 'push'
        env:
          SPAN: ${{ github.event.before }}..${{ github.event.after }}
        run: .venv/bin/cunwu check --range "$SPAN" --pushed
