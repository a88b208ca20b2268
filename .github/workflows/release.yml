# Builds the wheel, the Debian package and the JUnit jar for a tag such as v0.1.0, and attaches them
# to a draft of the release. Nothing is sent to a registry. See docs/install.md.
name: release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

jobs:
  build:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # The minimal roots mount /proc and /dev.
    timeout-minutes: 60
    steps:
      - run: apt-get update
      - run: apt-get install --yes ca-certificates debootstrap default-jdk-headless git junit5
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: ./assize package
      - name: The tag is the version of the program
        if: github.ref_type == 'tag'
        run: test "v$(./assize --version | cut -d ' ' -f 2)" = "$GITHUB_REF_NAME"
      - run: tests/package/minimal_roots build/packages
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: build/packages

  draft:
    if: github.ref_type == 'tag'
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
      - run: sha256sum assize* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag assize* SHA256SUMS
