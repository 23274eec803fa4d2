// The eight flawed systems, with the tests that were exported from their campaigns. See README.md.

export interface RecordedTest {
  /** A script of `systems/`, without its ending. */
  readonly script: string;
  readonly faults: string;
}

export interface System {
  /** The script with the flaw. */
  readonly flawed: string;
  /** By the name that the recordings give them. */
  readonly tests: Readonly<Record<string, RecordedTest>>;
  /** The fix that a whole campaign called tested, and that was then run on real engines. */
  readonly triedFix?: RegExp;
}

const crashWorker = 'crash worker1 at 0s for 30s';
const restartEngine = 'daemon-restart worker2 at 0s';
const fourKills = [0, 7, 14, 21].map((at) => `kill shipper on worker1 at ${at}s`).join('; ');
const crashManager = (duration: string): string => `crash manager1 at 0s for ${duration}`;
const crashRoom = (duration: string): string => `crash manager1,manager2 at 0s for ${duration}`;

export const systems: ReadonlyMap<string, System> = new Map<string, System>([
  [
    'p1',
    {
      flawed: 'p1-label',
      tests: {
        p1a: { script: 'p1-label', faults: crashWorker },
        p1b: { script: 'p1-fixed', faults: crashWorker },
      },
      triedFix: /^Give manager1 the label env=prod and size=big\./,
    },
  ],
  [
    'p2',
    {
      flawed: 'p2-max-per-node',
      tests: {
        p2a: { script: 'p2-max-per-node', faults: crashWorker },
        p2b: { script: 'p2-fixed', faults: crashWorker },
        p2c: { script: 'p2-tested', faults: crashWorker },
      },
      triedFix: /^Use 5 workers\./,
    },
  ],
  [
    'p3',
    {
      flawed: 'p3-global',
      tests: {
        p3a: { script: 'p3-global', faults: restartEngine },
        p3b: { script: 'p3-fixed', faults: restartEngine },
        p3c: { script: 'p3-tested', faults: fourKills },
        p3d: { script: 'p3-fixed', faults: fourKills },
      },
      triedFix: /\(--restart-delay 5s\).*\(--restart-condition any --restart-max-attempts 0\)/,
    },
  ],
  [
    'q1',
    {
      flawed: 'q1-two-managers',
      tests: {
        q1a: { script: 'q1-two-managers', faults: crashManager('30s') },
        q1b: { script: 'q1-fixed', faults: crashManager('30s') },
        q1c: { script: 'q1-tested', faults: crashManager('1m30s') },
        q1w: { script: 'q1-two-managers', faults: crashManager('1m30s') },
      },
      triedFix: /^Use 3 managers, which [^,]+, and give shop 3 replicas \(--replicas 3\)\./,
    },
  ],
  [
    'q2',
    {
      flawed: 'q2-two-rooms',
      tests: {
        q2a: { script: 'q2-two-rooms', faults: crashRoom('35s') },
        q2b: { script: 'q2-fixed', faults: crashRoom('35s') },
        q2c: { script: 'q2-tested', faults: crashRoom('1m') },
        q2w: { script: 'q2-two-rooms', faults: crashRoom('1m') },
      },
      triedFix: /^Use 5 managers, with manager4 in zone=third and manager5 in zone=third.*\(--replicas 3\)\./,
    },
  ],
  [
    'u1',
    {
      flawed: 'u1-two-at-a-time',
      tests: {
        u1a: { script: 'u1-two-at-a-time', faults: crashWorker },
        u1b: { script: 'u1-fixed', faults: crashWorker },
      },
    },
  ],
  [
    'u2',
    {
      flawed: 'u2-bad-release',
      tests: {
        u2a: { script: 'u2-bad-release', faults: 'none' },
        u2b: { script: 'u2-fixed', faults: 'none' },
        u2d: { script: 'u2-fixed', faults: crashWorker },
      },
    },
  ],
  [
    'u3',
    {
      flawed: 'u3-late-crash',
      tests: {
        u3a: { script: 'u3-late-crash', faults: 'none' },
        u3b: { script: 'u3-fixed', faults: 'none' },
      },
      triedFix: /^Let app roll back a version that fails \(--update-monitor 2m\)/,
    },
  ],
]);
