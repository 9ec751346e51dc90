# 村务公开：合并请求自动检查并给出预览，进入主分支后自动生成、核对、发布。
# 怎样设置、密钥存在哪里、令牌过期了怎么办，见手册的「放到别处」：cunwu docs ../手册
# 不要在这里写 schedule：GitHub 停用定时的时候，推送也不运行了。每夜的运行在 cunwu-nightly.yml。
name: 村务公开
on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
env:
  CUNWU_LANG: ${{ vars.CUNWU_LANG }} # en: the log and the comment in English
  CUNWU_MIRROR: ${{ vars.CUNWU_MIRROR }} # 软件包从哪里装，见 ci/install.sh
  CUNWU_WHEELS: ${{ vars.CUNWU_WHEELS }}
defaults:
  run:
    shell: bash
jobs:
  check:
    name: 检查
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: read
      pull-requests: write
    concurrency:
      group: check-${{ github.event.pull_request.number }}
      cancel-in-progress: true
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: "3.12"
          cache: pip
          cache-dependency-path: ci/*.txt
      - name: 装上规定的版本
        run: sh ci/install.sh
      - name: 检查
        env:
          BASE: origin/${{ github.event.pull_request.base.ref }}
          HEAD: ${{ github.event.pull_request.head.sha }}
          WHO: ${{ github.event.pull_request.user.login }}
          CUNWU_FORMAT: github
        run: sh ci/check.sh "$BASE" "$HEAD" "$WHO"
      - name: 写在运行的摘要里
        # 派生仓库的合并请求只有只读的令牌，写不了评论。
        if: always()
        run: '[ ! -f build/check/comment.md ] || cat build/check/comment.md >>"$GITHUB_STEP_SUMMARY"'
      - name: 写在合并请求下面
        if: always()
        env:
          CUNWU_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
        run: >-
          cunwu comment build/check/comment.md --host github
          --api "$GITHUB_API_URL" --repository "$GITHUB_REPOSITORY" --number "$NUMBER"
      - name: 预览
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: preview
          path: site/
          if-no-files-found: ignore
          retention-days: 7
  publish:
    # cunwu.yml 和 cunwu-nightly.yml 里都有这个作业，要改就两处一起改。
    name: 发布
    if: github.event_name != 'pull_request' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: write
      actions: write # 网站没有换上时，再运行一次
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    concurrency:
      group: publish # 两个流水线用同一个组，就不会同时发布
    env:
      CUNWU_BUCKET: ${{ vars.CUNWU_BUCKET }} # 写了，网站就放进这个存储桶，不用 Pages
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: main # 最新的提交，不是触发这次运行的那一个
          fetch-depth: 0
          ssh-key: ${{ secrets.CUNWU_DEPLOY_KEY }} # 没有写，就用流水线自带的令牌
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: "3.12"
          cache: pip
          cache-dependency-path: ci/*.txt
      - name: 装上规定的版本
        run: sh ci/install.sh
      - name: 网站的地址
        if: vars.CUNWU_BUCKET == ''
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          address=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url) || {
            echo "::error::读不到 Pages 的设置：请在 Settings → Pages 选「GitHub Actions」，再运行一次"
            exit 1
          }
          echo "CUNWU_SITE_URL=$address" >>"$GITHUB_ENV"
      - name: 上一次生成的网站，没有变的不再生成
        uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            site
            build/state
          key: site-${{ github.run_id }}-${{ github.run_attempt }} # 同名的缓存不再存，而每夜运行的提交常常相同
          restore-keys: site-
      - name: 发布
        env:
          CUNWU_FORMAT: github
          CUNWU_STAGED: "1"
          CUNWU_PAGES: github
          CUNWU_PRIVATE: ${{ secrets.CUNWU_PRIVATE }}
          SIGNING_KEY: ${{ secrets.CUNWU_KEY }}
          CUNWU_ENDPOINT: ${{ vars.CUNWU_ENDPOINT }}
          AWS_DEFAULT_REGION: ${{ vars.AWS_DEFAULT_REGION }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
        run: |
          trap 'exit 1' INT TERM # 取消的时候等程序停下，不然它在清理以后还会写出名单
          git config user.name "github-actions[bot]"
          git config user.email "41898282+github-actions[bot]@users.noreply.github.com"
          if [ -n "$SIGNING_KEY" ]; then
            install -m 600 /dev/null "$RUNNER_TEMP/key"
            printf '%s\n' "$SIGNING_KEY" | tr -d '\r' >"$RUNNER_TEMP/key"
            export CUNWU_KEY="$RUNNER_TEMP/key"
          fi
          sh ci/publish.sh "$RUNNER_TEMP/www"
          if [ -n "${CUNWU_BUCKET:-}" ]; then
            [ ! -f build/problems ] || exit 1 # 要有人处理，见上面
            exit 0
          fi
          # 打包时会顺着链接读文件，不用复制。
          rm -rf public
          ln -s "$RUNNER_TEMP/www/current" public
          rm -f public/.until
          tar --dereference --hard-dereference -C public -cf "$RUNNER_TEMP/artifact.tar" .
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: vars.CUNWU_BUCKET == ''
        with:
          name: github-pages-${{ github.run_attempt }} # 重新运行时，有两个同名的就不能上线
          path: ${{ runner.temp }}/artifact.tar
          if-no-files-found: error
          compression-level: 1 # 完全不压缩，可能超过上传的上限
          retention-days: 1 # 里面有正在公示的名单
      - id: deploy
        if: vars.CUNWU_BUCKET == ''
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
        with:
          artifact_name: github-pages-${{ github.run_attempt }}
      - name: 核对上线的网站
        if: vars.CUNWU_BUCKET == ''
        env:
          ADDRESS: ${{ steps.deploy.outputs.page_url }}
          GH_TOKEN: ${{ github.token }}
        run: |
          code=0
          sh ci/served.sh "$ADDRESS" || code=$?
          # 同一个提交第二次上线，GitHub 可能不换网站。登记日志的提交是新的：从它再运行一次。
          if [ $code -eq 3 ] && [ "$(git rev-parse HEAD)" != "$GITHUB_SHA" ]; then
            gh workflow run "$GITHUB_WORKFLOW" --ref main
            echo "::warning::网站还没有换上，已经自动再运行一次"
            [ ! -f build/problems ] # 再运行的那一次不一定查得到
          elif [ $code -eq 2 ]; then
            echo "::warning::读不到网站，没有核对"
          else
            exit $code
          fi
      - name: 删去名单和密钥
        if: always()
        run: |
          rm -rf public "$RUNNER_TEMP/www" "$RUNNER_TEMP/artifact.tar" "$RUNNER_TEMP/key"
          sh ci/clean.sh
  pushed:
    name: 这次推送有没有带来错误
    needs: publish
    # 排队的发布会被后来的取代；各人的推送仍然各查各的。
    if: always() && github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version: "3.12"
          cache: pip
          cache-dependency-path: ci/*.txt
      - name: 装上规定的版本
        run: sh ci/install.sh
      - name: 检查
        env:
          SPAN: ${{ github.event.before }}..${{ github.event.after }}
        run: cunwu check --range "$SPAN" --pushed --format github
  enable-nightly:
    name: 启用每夜的运行
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      actions: write
    steps:
      - name: GitHub 停用了的，重新启用
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          workflow="repos/$GITHUB_REPOSITORY/actions/workflows/cunwu-nightly.yml"
          state=$(gh api "$workflow" --jq .state) || state=unknown
          case $state in
            active) ;;
            disabled_inactivity)
              gh api --method PUT "$workflow/enable"
              echo "::notice::每夜的运行被 GitHub 停用过，已经重新启用"
              ;;
            disabled_*) echo "::warning::每夜的运行是停用的，期满的名单要等下一次推送才下线：请到 Actions 里启用" ;;
            *) echo "::warning::查不到每夜的运行：请到 Actions 里看一看；没有 cunwu-nightly.yml 的，运行 cunwu upgrade" ;;
          esac
