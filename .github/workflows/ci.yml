# Runs .ci/run for every change. For a tag vVERSION, it also runs bin/release and builds the image, and keeps both as artifacts of
# the run. It publishes nothing. The secret RELEASE_KEY is an armored GnuPG secret key without a passphrase.
name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests install Debian packages, and create network namespaces and loop devices.
    container:
      image: debian:bookworm
      options: --privileged --init --shm-size 4g
    steps:
      - name: Install Git and micromamba
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates curl bzip2
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          curl -fsSL https://micro.mamba.pm/api/micromamba/linux-64/latest | tar -xj -C /usr/local bin/micromamba
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The number of commits selects the long tests.
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .github/install-maven
      - run: .ci/run

  release:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .github/install-maven
      - name: Build and sign
        env:
          RELEASE_KEY: ${{ secrets.RELEASE_KEY }}
        run: |
          gpg --batch --import <<<"$RELEASE_KEY"
          key=$(gpg --list-secret-keys --with-colons | awk -F: '$1 == "fpr" { print $10; exit }')
          bin/release --url "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" --key "$key" --out release
      - name: Check that the tag names the version
        run: ls "release/millrace-${GITHUB_REF_NAME#v}.jar"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: release

  image:
    if: github.ref_type == 'tag'
    needs: test
    strategy:
      matrix:
        include:
          - { runner: ubuntu-24.04, architecture: amd64 }
          - { runner: ubuntu-24.04-arm, architecture: arm64 }
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: |
          docker build -f docker/Dockerfile -t "millrace:${GITHUB_REF_NAME#v}" --build-arg "VERSION=${GITHUB_REF_NAME#v}" \
            --build-arg "REVISION=$GITHUB_SHA" --build-arg "SOURCE=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          docker run --rm "millrace:${GITHUB_REF_NAME#v}" --version
          docker save "millrace:${GITHUB_REF_NAME#v}" | gzip >image.tar.gz
      - uses: actions/upload-artifact@v7
        with:
          name: image-${{ matrix.architecture }}
          path: image.tar.gz
