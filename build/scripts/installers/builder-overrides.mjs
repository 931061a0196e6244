export const NOT_FOR_DISTRIBUTION = 'not-for-distribution';

/**
 * What one build adds to electron-builder.yml. electron-builder reads that file itself and appends these lists to
 * its lists, so a repeated entry would be copied twice, at the same time.
 * @param {{ version: string, fallback: boolean, folder?: string }} runtime
 * @param {{ as?: string, quick?: boolean, 'for-tests'?: boolean }} flags
 * @param {NodeJS.ProcessEnv} environment
 */
export function builderOverrides(runtime, { as: version, quick, 'for-tests': isForTests }, environment) {
  const feed = environment['ORRERY_UPDATES'];
  const overrides = {
    electronVersion: runtime.version,
    // Packages need a home page. An address under .invalid stands for none, and fpm/arguments.mjs drops it.
    extraMetadata: {
      homepage: environment['ORRERY_HOMEPAGE'] ?? 'https://orrery.invalid',
      ...(version && { version }),
    },
    // Without a feed the app never checks for updates.
    ...(feed && { publish: { provider: 'generic', url: feed } }),
    ...(quick && { deb: { fpm: ['--deb-compression', 'none'] }, rpm: { fpm: ['--rpm-compression', 'none'] } }),
  };
  if (!runtime.fallback && !isForTests) return overrides;
  return {
    ...overrides,
    ...(runtime.fallback && { electronDist: runtime.folder }),
    artifactName: 'orrery-${version}-${os}-${arch}.' + NOT_FOR_DISTRIBUTION + '.${ext}',
    extraMetadata: { ...overrides.extraMetadata, distribution: NOT_FOR_DISTRIBUTION },
    extraFiles: [{ from: '.cache/package/NOT-FOR-DISTRIBUTION.txt', to: 'NOT-FOR-DISTRIBUTION.txt' }],
    // Tests drive the packaged app through its inspector.
    electronFuses: { enableNodeCliInspectArguments: true },
  };
}
