# Installers. `npm run dist` (build/scripts/dist.mjs) reads this file, puts the tools in and checks what came out.
# Signing is configured by the environment alone: CSC_LINK and CSC_KEY_PASSWORD (macOS), APPLE_API_KEY, APPLE_API_KEY_ID and
# APPLE_API_ISSUER (notarization), WIN_CSC_LINK and WIN_CSC_KEY_PASSWORD (Windows). Without them the installers are unsigned.
appId: io.orrery.app
productName: Orrery
copyright: Copyright the Orrery authors
icon: build/resources/icons/512x512.png # macOS and Windows make theirs of it
directories:
  output: dist
  buildResources: build/resources
artifactName: orrery-${version}-${os}-${arch}.${ext}
asar: true
asarUnpack:
  - '**/*.node'
  - '**/spawn-helper' # node-pty runs it on macOS
  - '**/conpty/*' # Windows loads conpty.dll and runs OpenConsole.exe from beside conpty.node
npmRebuild: false # node-pty comes built, one package a platform
afterPack: build/scripts/installers/after-pack.cjs
files:
  - package.json
  - out/main/*.cjs
  - out/preload/*.cjs
  - out/hosts/*.{mjs,cjs}
  - out/hosts/data/**
  - out/renderer/**
  - labs/**
  - '!labs/**/*.ts'
  - '!out/hosts/labs-tool.mjs'
  - '!**/*.map'
  - '!node_modules/**'
  - node_modules/@lydell/**
  - '!node_modules/@lydell/**/*.{md,d.ts}'
extraResources:
  - { from: .cache/package/tools, to: tools }
electronLanguages: [en-US]
electronFuses:
  runAsNode: true # the terminal's `lab` command is a small Node program that this executable runs
  enableCookieEncryption: false # there are no cookies; it would ask people for their key chain
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  resetAdHocDarwinSignature: true # flipping fuses breaks the signature, and Apple Silicon kills such a program
  grantFileProtocolExtraPrivileges: false
linux:
  extraFiles: &notices
    - { from: NOTICE, to: NOTICE.orrery.txt }
    - { from: LICENSE, to: LICENSE.orrery.txt }
    - { from: .cache/package/third-party-licences.txt, to: third-party-licences.txt }
    - { from: .cache/package/sbom.cdx.json, to: sbom.cdx.json }
  category: Education
  executableName: orrery
  syncDesktopName: true # desktops know the window by it
  synopsis: A working model of Kubernetes
  maintainer: The Orrery authors <orrery@localhost>
  icon: build/resources/icons
  target:
    - { target: AppImage, arch: [x64, arm64] }
    - { target: deb, arch: [x64, arm64] }
    - { target: rpm, arch: [x64, arm64] }
    - { target: tar.gz, arch: [x64, arm64] }
# The newer runtime: it needs no libfuse2, which new systems no longer have, and its desktop entry leaves Chromium's sandbox on.
toolsets:
  appimage: 1.0.3
# What Chromium links to, and what it loads later and cannot do without. `a | b`: the names on either side of Debian's change to 64-bit times.
deb:
  packageCategory: education
  depends:
    - libasound2t64 | libasound2
    - libatspi2.0-0 | libatspi2.0-0t64
    - libgbm1
    - libgl1
    - libgtk-3-0 | libgtk-3-0t64
    - libnss3
    - libx11-xcb1
    - libxss1
    - xdg-utils
  recommends: [bash-completion]
  fpm: [LICENSE=/usr/share/doc/orrery/copyright]
rpm:
  fpm: [LICENSE=/usr/share/licenses/orrery/LICENSE]
mac:
  extraResources: *notices # codesign refuses loose files in Contents/, where extraFiles go
  category: public.app-category.education
  minimumSystemVersion: '13.0' # Electron 44 and later
  extendInfo:
    NSLocalNetworkUsageDescription: Orrery connects to a Kubernetes cluster on your local network when you choose its context.
  hardenedRuntime: true
  gatekeeperAssess: false
  entitlements: build/resources/entitlements.plist
  entitlementsInherit: build/resources/entitlements.plist
  target:
    - { target: dmg, arch: [x64, arm64] }
    - { target: zip, arch: [x64, arm64] }
win:
  extraResources:
    - { from: build/resources/orrery.cmd, to: bin/orrery.cmd }
  extraFiles: *notices
  target:
    - { target: nsis, arch: [x64] }
    - { target: portable, arch: [x64] }
portable:
  artifactName: orrery-${version}-${os}-${arch}-portable.${ext} # the installer is an .exe too
  unpackDirName: true # a folder for each launch: in a shared one, a second launch deletes the first one's kubectl
nsis:
  include: build/resources/installer.nsh
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true
  deleteAppDataOnUninstall: false
# ORRERY_UPDATES=https://… names the folder with newer versions; `latest*.yml` beside the packages is its table of contents. For a
# staged roll-out add `stagingPercentage: 10` to that file, and raise it.
publish: null
