// The simulated versions of Docker Engine, and how they differ (docs/reference/engines.md). Other code asks for a
// change by its name, or for the API version of a request, and never compares the versions of engines.

import { ParseFailure } from './failure.ts';

/** The default version, which is also the oldest simulated version. */
export const defaultEngine = '28.2.2';
export const newestEngine = '29.7.2';

/** The first release with each change of behaviour. Numbers are pull requests. */
export const changedIn = {
  /** The scheduler no longer loops over placement preferences (swarmkit 3200). */
  placementLoop: '28.3.0',
  /** The subnet `0.0.0.0/26` asks the pool for one of that size (moby 50114). */
  subnetBySize: '29.0.0',
  /** `service update --image` no longer asks the registry for the digest (cli: command/service/update.go). */
  unpinnedUpdate: '29.0.0',
  /** `--mount bind-create-src` (cli 6792). */
  bindCreateSource: '29.3.0',
  /** `.HealthStatus` in the templates of `docker ps` (cli 6913). */
  healthColumn: '29.5.0',
  /** Aliases follow a rolling update (R-N9, moby 52236). */
  staleAliases: '29.5.0',
  /** The health test `["CMD"]` no longer makes the daemon panic (moby commit 14efa29c44). */
  emptyHealthTest: '29.5.0',
  /** The constraint enforcer no longer counts or rejects finished job tasks (swarmkit 3237). */
  jobEviction: '29.6.0',
  /** Two bulk syncs with one peer no longer overwrite each other (R-N27, moby commit 07c6062e1f). */
  syncCollision: '29.6.0',
  /** A task without its image reports the error of the pull (moby 52698, 53212). */
  pullError: '29.7.0',
  /** A service keeps responding when its ports change (R-N8, moby 51657). */
  stalePorts: '29.7.0',
  /** An update that leaves out `Placement` no longer makes the leader panic (swarmkit commit eb52e393d). */
  placementPanic: '29.7.0',
  /** A start interval no longer outlasts the start period (moby 52317). Known only from release notes. */
  lateHealthCheck: '29.8.0',
} as const;

export type EngineChange = keyof typeof changedIn;

/** The API versions that each release serves (moby: daemon/config/config.go). */
const apiRanges = [
  { since: defaultEngine, oldest: '1.24', newest: '1.50' },
  { since: '28.3.0', oldest: '1.24', newest: '1.51' },
  { since: '29.0.0', oldest: '1.44', newest: '1.52' },
  { since: '29.2.0', oldest: '1.44', newest: '1.53' },
  { since: '29.3.0', oldest: '1.40', newest: '1.54' },
  { since: '29.6.0', oldest: '1.40', newest: '1.55' },
] as const;

/** What `docker version` shows: the builds of `defaultEngine` and `newestEngine`, the latter dated by its commits. */
const builds = [
  {
    since: defaultEngine,
    go: 'go1.24.3',
    daemon: { commit: '45873be', time: '2025-05-30T12:07:10.000000000+00:00' },
    client: { commit: 'e6534b4', time: 'Fri May 30 12:07:14 2025' },
  },
  {
    since: '29.0.0',
    go: 'go1.26.5',
    daemon: { commit: '6a43e3d', time: '2026-08-05T18:24:27.000000000+00:00' },
    client: { commit: 'a7dcaa6', time: 'Wed Aug  5 17:34:15 2026' },
  },
] as const;

export interface Release {
  readonly version: string;
  readonly api: (typeof apiRanges)[number];
  readonly build: (typeof builds)[number];
}

export const defaultRelease: Release = { version: defaultEngine, api: apiRanges[0], build: builds[0] };

/** The simulated release that is nearest to what a node reports, such as `24.0.7` or `29.1.3+dfsg1`. */
export function releaseOf(reported: string): Release {
  if (reported === defaultEngine) return defaultRelease;
  const [own = defaultEngine] = /^\d+(?:\.\d+)*/.exec(reported) ?? [];
  const version = isOlder(newestEngine, own) ? newestEngine : own;
  const api = apiRanges.findLast(({ since }) => !isOlder(version, since));
  const build = builds.findLast(({ since }) => !isOlder(version, since));
  return api && build ? { version, api, build } : defaultRelease;
}

export function hasChange(reported: string, change: EngineChange): boolean {
  // Fast path, because this runs for every request. The default engine is older than every change.
  if (reported === defaultEngine) return false;
  return !isOlder(releaseOf(reported).version, changedIn[change]);
}

/** The first release that serves an API version. */
export function firstWithApi(version: string): string | undefined {
  return apiRanges.find(({ newest }) => !isOlder(newest, version))?.since;
}

/** Expands `28` and `29` to full versions. Returns any other text unchanged. */
export function fullVersion(text: string): string {
  return [defaultEngine, newestEngine].find((version) => version.split('.')[0] === text) ?? text;
}

/** @throws ParseFailure unless the text names a simulated version */
export function parseEngine(text: string): string {
  const version = fullVersion(text);
  if (/^\d+\.\d+\.\d+$/.test(version) && releaseOf(version).version === version) return version;
  throw new ParseFailure(`use 28, 29, or a full version from ${defaultEngine} to ${newestEngine}`);
}

/** Compares versions of engines or of the API, number by number. */
export function isOlder(version: string, than: string): boolean {
  const [left, right] = [version.split('.'), than.split('.')];
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const difference = Number(left[i] ?? 0) - Number(right[i] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return false;
}
