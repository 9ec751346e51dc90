name: cunwu
description: Check a county's village disclosure records, and annotate what is wrong beside the line
author: cunwu
branding: {icon: check-circle, color: green}
inputs:
  root:
    description: The county's folder
    default: "."
  requirement:
    description: >-
      A requirements file of the caller's, which names the engine and all that it needs, each with its hash
      (pip-compile --generate-hashes writes one); by default this very revision is installed
    default: ""
  base:
    description: The tip of the main branch; with it, only the errors that head brings count, and who may change what
    default: ""
  head:
    description: The last commit of the request
    default: HEAD
  user:
    description: Who proposes them, by the name of their account
    default: ""
runs:
  using: composite
  steps:
    - shell: bash
      env:
        REQUIREMENT: ${{ inputs.requirement }}
        HERE: ${{ github.action_path }}
      run: |
        if [ -n "$REQUIREMENT" ] && ! grep -qs -e '--hash=sha256:' "$REQUIREMENT"; then
          echo "::error::requirement must be a requirements file with --hash=sha256: after each package;" \
            "without hashes nothing is installed"
          exit 1
        fi
        python3 -m venv "$RUNNER_TEMP/cunwu"
        pip="$RUNNER_TEMP/cunwu/bin/pip"
        if [ -n "$REQUIREMENT" ]; then
          "$pip" install --quiet --require-hashes --no-deps -r "$REQUIREMENT"
        else
          "$pip" install --quiet --require-hashes --no-deps -r "$HERE/requirements/run.lock"
          "$pip" install --quiet --no-deps --no-build-isolation "$HERE"
        fi
        "$pip" check
    - if: inputs.base == ''
      shell: bash
      env:
        ROOT: ${{ inputs.root }}
      run: >-
        "$RUNNER_TEMP/cunwu/bin/cunwu" check --root "$ROOT" --format github --frictionless
    - if: inputs.base != ''
      shell: bash
      env:
        ROOT: ${{ inputs.root }}
        SPAN: ${{ inputs.base }}..${{ inputs.head }}
        WHO: ${{ inputs.user }}
      run: >-
        "$RUNNER_TEMP/cunwu/bin/cunwu" check --root "$ROOT" --as "$WHO" --range "$SPAN" --proposed
        --format github
