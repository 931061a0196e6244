# A version tag builds the installers on each system, signs them if the secrets exist, installs and tests the app, and
# attaches the installers to a draft release, with the update feed and the book. Started by hand, it can publish the book
# on GitHub Pages instead. This workflow has never run.
name: Release
on:
  push:
    tags: ['v*']
  workflow_dispatch:
    inputs:
      pages:
        description: Publish the book on GitHub Pages
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  build:
    if: ${{ !inputs.pages }}
    strategy:
      fail-fast: false
      matrix:
        # One runner for each architecture: Electron, kubectl and node-pty are staged for the builder's own.
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y rpm
      - name: npm run dist
        env:
          ORRERY_HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
          ORRERY_UPDATES: ${{ github.server_url }}/${{ github.repository }}/releases/latest/download
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.CSC_LINK || '' }}
          CSC_KEY_PASSWORD: ${{ runner.os == 'macOS' && secrets.CSC_KEY_PASSWORD || '' }}
          APPLE_API_KEY_TEXT: ${{ runner.os == 'macOS' && secrets.APPLE_API_KEY || '' }}
          APPLE_API_KEY_ID: ${{ runner.os == 'macOS' && secrets.APPLE_API_KEY_ID || '' }}
          APPLE_API_ISSUER: ${{ runner.os == 'macOS' && secrets.APPLE_API_ISSUER || '' }}
          WIN_CSC_LINK: ${{ runner.os == 'Windows' && secrets.WIN_CSC_LINK || '' }}
          WIN_CSC_KEY_PASSWORD: ${{ runner.os == 'Windows' && secrets.WIN_CSC_KEY_PASSWORD || '' }}
        run: |
          # A missing secret is an empty variable, which electron-builder would take for a setting.
          for name in CSC_LINK CSC_KEY_PASSWORD APPLE_API_KEY_ID APPLE_API_ISSUER WIN_CSC_LINK WIN_CSC_KEY_PASSWORD; do
            [ -n "${!name}" ] || unset "$name"
          done
          if [ -n "$APPLE_API_KEY_TEXT" ]; then
            export APPLE_API_KEY="$RUNNER_TEMP/AuthKey.p8"
            printf '%s\n' "$APPLE_API_KEY_TEXT" > "$APPLE_API_KEY"
          fi
          # macOS installs an update only into a signed app.
          if [ "$RUNNER_OS" = macOS ] && [ -z "${CSC_LINK-}" ]; then unset ORRERY_UPDATES; fi
          npm run dist
      - name: Install the deb
        if: runner.os == 'Linux'
        run: sudo apt-get install -y ./dist/orrery-*.deb xvfb weston libglib2.0-bin
      - name: Install from the dmg
        if: runner.os == 'macOS'
        run: |
          hdiutil attach dist/orrery-*.dmg -nobrowse -readonly -mountpoint "$RUNNER_TEMP/dmg"
          ditto "$RUNNER_TEMP/dmg/Orrery.app" /Applications/Orrery.app
          hdiutil detach -force "$RUNNER_TEMP/dmg"
          codesign --verify --deep --strict /Applications/Orrery.app
      - name: Run the Windows installer
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          $installer = Get-Item dist/orrery-*-win-x64.exe
          exit (Start-Process $installer.FullName -ArgumentList '/S', '/currentuser' -Wait -PassThru).ExitCode
      - name: Open the installed app
        if: runner.os != 'Linux'
        run: node build/scripts/test-installed.mjs
      - name: Open the installed app, without a network
        if: runner.os == 'Linux'
        run: |
          sudo ip netns add offline
          sudo ip -n offline link set lo up
          sudo ip netns exec offline runuser -u "$USER" -- env -i HOME="$HOME" PATH="$PATH" LANG=C.UTF-8 \
            node build/scripts/test-installed.mjs
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          if-no-files-found: error
          path: |
            dist/orrery-*
            dist/latest*.yml
            !dist/*not-for-distribution*
  book:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run book -- --out dist/orrery-book
        env:
          ORRERY_HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
      - run: zip -qr orrery-book.zip orrery-book
        working-directory: dist
      - uses: actions/upload-artifact@v7
        with:
          name: book
          if-no-files-found: error
          path: dist/orrery-book.zip
      - if: inputs.pages
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist/orrery-book
  pages:
    if: inputs.pages
    needs: book
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
  release:
    if: github.ref_type == 'tag' && !inputs.pages
    needs: [build, book]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci --ignore-scripts --omit=dev
      - uses: actions/download-artifact@v8
        with:
          path: builds
      - run: node build/scripts/installers/merge-release.mjs builds release
      - run: sha256sum orrery-* > SHA256SUMS
        working-directory: release
      - run: gh release create "$GITHUB_REF_NAME" --draft --generate-notes release/*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
