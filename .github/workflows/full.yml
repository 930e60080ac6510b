# The longer checks, with one job for each area of .ci/full.
name: Full

on:
  schedule:
    - cron: '17 2 * * 6' # every Saturday
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      areas: ${{ steps.list.outputs.areas }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          areas=$(.ci/full --list | jq --raw-input --null-input --compact-output '[inputs]')
          echo "areas=$areas" >>"$GITHUB_OUTPUT"

  area:
    name: ${{ matrix.area }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        area: ${{ fromJSON(needs.list.outputs.areas) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The release and install areas clone the checkout.
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
          cache-dependency-path: '**/go.sum'
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'

      - name: Check out the TLA+ corpus
        if: matrix.area == 'corpus' || matrix.area == 'tlc'
        run: |
          .ci/corpus "$RUNNER_TEMP/corpus"
          echo "MC_TLA_CORPUS=$RUNNER_TEMP/corpus" >>"$GITHUB_ENV"

      # TLC's maintainers republish v1.8.0 with each change, so the jar has no fixed checksum.
      - name: Download TLC
        if: matrix.area == 'tlc'
        working-directory: ${{ runner.temp }}
        run: |
          curl -fsSLO --retry 3 https://github.com/tlaplus/tlaplus/releases/download/v1.8.0/tla2tools.jar
          curl -fsSLO --retry 3 https://github.com/tlaplus/CommunityModules/releases/latest/download/CommunityModules-deps.jar
          mkdir -p ~/.tlaplus
          echo NO_STATISTICS >~/.tlaplus/esc.txt
          echo "MC_TLC=java -XX:+UseParallelGC -cp $PWD/tla2tools.jar:$PWD/CommunityModules-deps.jar tlc2.TLC" >>"$GITHUB_ENV"

      - run: .ci/full "$AREA"
        env:
          AREA: ${{ matrix.area }}
          MC_CAMPAIGN: ${{ runner.temp }}/campaign

      - name: Save the recordings of the fault campaign
        if: failure() && matrix.area == 'campaign'
        uses: actions/upload-artifact@v7
        with:
          name: campaign-recordings
          path: ${{ runner.temp }}/campaign

      - name: Save the inputs that fuzzing found
        if: failure() && matrix.area == 'fuzz'
        uses: actions/upload-artifact@v7
        with:
          name: fuzz-inputs
          path: '**/testdata/fuzz'
