# Builds the wheel, the Debian package, the JUnit jar and the image for a tag such as v1.0.0, and
# attaches them to a draft of the release. Nothing is sent to a registry. See docs/install.md.
name: release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged # The minimal roots mount /proc and /dev.
    timeout-minutes: 120
    steps:
      - run: apt-get update
      - run: >
          apt-get install --yes ca-certificates debootstrap default-jdk-headless git junit5
          python3-pip
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: ./assize package
      - name: The tag is the version of the program
        if: github.ref_type == 'tag'
        run: test "v$(build/package/bin/assize --version | cut -d ' ' -f 2)" = "$GITHUB_REF_NAME"
      - run: tests/package/minimal_roots build/packages
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: build/packages

  image:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: packages
          path: build/packages
      - run: docker build --tag localhost/assize --build-context packages=build/packages .
      - name: The Compose example works
        working-directory: docs/examples/compose
        run: |
          docker compose run --rm shop
          docker compose stop
          docker compose logs kafka | grep 'PASSED: none of the 1,000 acknowledged records'
      - name: Save the image
        shell: bash
        run: docker save localhost/assize | gzip >assize-image-amd64.tar.gz
      - uses: actions/upload-artifact@v4
        with:
          name: image
          path: assize-image-amd64.tar.gz

  action:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: packages
      - id: wheel
        run: echo "path=$(echo ./assize-*.whl)" >>"$GITHUB_OUTPUT"
      - id: hunt
        uses: ./
        with:
          wheel: ${{ steps.wheel.outputs.path }}
          command: hunt
          arguments: leader_crash --seed 1 --runs 20
      - run: test '${{ steps.hunt.outputs.exit-code }}' = 0

  draft:
    if: github.ref_type == 'tag'
    needs: [image, action]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - run: sha256sum assize* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag assize* SHA256SUMS
