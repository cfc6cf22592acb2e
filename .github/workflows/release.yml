name: Release

# Builds what a release consists of and attaches the packages to a draft release of the tag.
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  conformance:
    name: Conformance
    uses: ./.github/workflows/ci.yml

  packages:
    name: Packages
    needs: conformance
    permissions:
      actions: read
      contents: read
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-dotnet@a98b56852c35b8e3190ac28c8c2271da59106c68 # v6.0.0
        with:
          global-json-file: global.json
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - name: Fetch the report of conformance
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh run download "$GITHUB_RUN_ID" --name conformance --dir artifacts/conformance
      - name: Build and try the package for this platform
        run: eng/release.sh "$GITHUB_REF_NAME"
      - name: Build the packages for the other platforms
        # NuGet finds a package by its file name, which is the same for all five. Each goes into an archive named for its platform.
        run: |
          mkdir -p artifacts/release/linux-x64
          cp artifacts/packages/*.nupkg artifacts/release/linux-x64
          for runtime in linux-arm64 win-x64 osx-arm64 osx-x64; do
            dotnet pack src/KafkaQuiz.Cli -c Release -o "artifacts/release/$runtime" -p:PackageRuntime="$runtime" -p:RunAnalyzers=false
          done
          cd artifacts/release
          for runtime in *; do zip -0 --junk-paths "kafkaquiz-${GITHUB_REF_NAME#v}-$runtime-tool.zip" "$runtime"/*.nupkg; done
      - name: Build the self-contained archives
        run: |
          eng/release.sh --archives
          mv artifacts/archives/* artifacts/release
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: packages
          path: |
            artifacts/release/kafkaquiz-*
            artifacts/release/SHA256SUMS

  attach:
    name: Attach the packages to the release
    needs: [packages, image]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      actions: read
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - run: |
          gh run download "$GITHUB_RUN_ID" --name packages
          gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1 || gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" ./kafkaquiz-* SHA256SUMS --clobber

  image:
    name: Image
    needs: packages
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - name: Build the image and check its version
        run: |
          version=${GITHUB_REF_NAME#v}
          docker build --file deploy/Dockerfile --tag "kafkaquiz:$version" --label "org.opencontainers.image.version=$version" .
          test "$(docker run --rm "kafkaquiz:$version" --version | cut -d + -f 1)" = "$version"
          docker save "kafkaquiz:$version" | gzip >"kafkaquiz-$version.tar.gz"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: image
          path: kafkaquiz-*.tar.gz

  quick-tests:
    name: Quick tests (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-dotnet@a98b56852c35b8e3190ac28c8c2271da59106c68 # v6.0.0
        with:
          global-json-file: global.json
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: dotnet test -c Release --filter "Category!=External&Category!=PostgreSql&Category!=Slow"
