name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: "17 3 * * 1"

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: swift:6.3-bookworm
      # .ci/try-package mounts /proc and leaves the network, to try the packages in a root of their own.
      options: --privileged
    steps:
      - uses: actions/checkout@v7
      - name: Check
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          if [ "$GITHUB_REF_TYPE" = tag ] || [ "$GITHUB_EVENT_NAME" = schedule ]; then
            export CLUSTERTOP_THOROUGH=1
          fi
          .ci/run
      - name: Build and try the optimized packages
        if: startsWith(github.ref, 'refs/tags/v')
        run: |
          package=$(.ci/package | tail -n 1)
          .ci/try-package "$package" .build/clustertop-*.tar.xz
          .build/optimized/release/clustertop verify-lessons
        shell: bash
      - if: startsWith(github.ref, 'refs/tags/v')
        uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            .build/clustertop_*.deb
            .build/clustertop-*.tar.xz*
          include-hidden-files: true
          if-no-files-found: error

  races:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: swift:6.3-bookworm
      # The sanitizer turns off the randomization of addresses.
      options: --privileged
    steps:
      - uses: actions/checkout@v7
      - run: |
          apt-get update -q
          apt-get install -y -q libncurses-dev libyaml-dev libmd-dev libsqlite3-dev zlib1g-dev liblzma-dev libzstd-dev
          .ci/sanitize

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: check
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: packages
      - name: Attach the packages to the tag's release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" ./clustertop* --clobber
