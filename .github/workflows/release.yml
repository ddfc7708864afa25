# Attaches the archives and their checksums to the release of a tag.
name: Release

on:
  release:
    types: [published]

permissions:
  contents: write

jobs:
  archives:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      matrix:
        include:
          - runner: ubuntu-24.04
            files: "*"
          # The archives without a runtime do not depend on the processor.
          - runner: ubuntu-24.04-arm
            files: "*-jre-*"
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          check-latest: true
      - run: .ci/package "$GITHUB_REF_NAME"
      - run: gh release upload --clobber "$GITHUB_REF_NAME" target/release/${{ matrix.files }}
        env:
          GH_TOKEN: ${{ github.token }}
