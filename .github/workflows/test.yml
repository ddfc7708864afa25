name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      # Provides promtool, without which the tests of the alerts are skipped.
      - run: sudo apt-get update && sudo apt-get install -y prometheus
      - run: .ci/check-scripts
      - run: .ci/javascript/check
      - run: mvn -B -ntp verify -Pfull
