# For a tag such as v0.7.0: builds the Debian package and the archive, checks them, and publishes them.
name: release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  ci:
    uses: ./.github/workflows/ci.yml
  build:
    runs-on: ubuntu-latest
    # This system decides which glibc the program needs (docs/install.md).
    container: swift:6.3.1-bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # The check of the git hooks fetches them from this clone, which must not be shallow.
          fetch-depth: 0
          persist-credentials: false
      - name: Take over the checkout, since git refuses one that another user owns
        run: |
          chown -R "$(id -u):$(id -g)" .
      - name: Check that the tag is the version
        run: |
          version=$(Scripts/headway --version)
          if [ "$version" != "headway ${GITHUB_REF_NAME#v}" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but the program says: $version"
            exit 1
          fi
      - name: Check the largest designs
        run: HEADWAY_SWEEP=full HEADWAY_LARGE=1 Scripts/test --filter LargeDesignTests
      - name: Build and pack the fully optimized program
        run: Scripts/package .build/package
      - name: Check that the quick and the full build print the same bytes
        run: |
          for command in 'check Graphs' 'check Graphs --format json' 'lint Graphs --format sarif' \
            'coupling Graphs --format json' 'compare Graphs/checkout --format json' \
            'fix Graphs/naive-checkout.yaml --format json' 'log raft --exhaustive --format json'; do
            read -ra words <<<"$command"
            .build/release/headway "${words[@]}" --quiet >.build/quick.out
            .build-full/release/headway "${words[@]}" --quiet >.build/full.out
            diff .build/quick.out .build/full.out
          done
      - run: Scripts/check-promises .build-full/release/headway
      - run: Scripts/check-package .build-full/release/headway
      - name: Take the release notes from the changelog
        run: awk '/^## / { count++; next } count == 1' docs/changelog.md >.build/package/notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: .build/package
          include-hidden-files: true
          if-no-files-found: error
  publish:
    needs: [ci, build]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Attach the files to the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum --check SHA256SUMS
          sed -i -E "s|\]\(([a-z-]+\.md)|]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs/\1|g" notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Headway ${GITHUB_REF_NAME#v}" \
            --notes-file notes.md ./*.deb ./*.tar.gz SHA256SUMS
