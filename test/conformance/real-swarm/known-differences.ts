// The observations of `returns/` in which the simulator is known to differ. docs/fidelity.md lists their causes.

export interface KnownDifference {
  readonly script: string;
  readonly cause: string;
  /** As the script prints them, without their values. */
  readonly observations: readonly string[];
}

const STALE_VXLAN = 'the overlay was unusable after an engine restart';
const FAILING_TASKS = ['engine-restart | overlay task runs after', 'engine-restart | rejected overlay tasks'];

/** What `docker inspect` prints in a round that began without a task on the overlay. It is no observation. */
export const NO_OLD_TASK = /^invalid task name or ID: |^[\w -]+ \|$/;

export const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    script: 'worker-returns',
    cause: 'real workers needed up to 4 s more',
    observations: ['ready', 'plain task runs', 'overlay task runs'].map(
      (what) => `isolation 30 | ${what} after`,
    ),
  },
  {
    script: 'follower-returns',
    cause: STALE_VXLAN,
    observations: [...FAILING_TASKS, 'orderly-reboot 5 | rejected overlay tasks'],
  },
  {
    script: 'follower-returns',
    cause: 'real engines, on a busy machine, needed up to 4 s more to start',
    observations: ['plain task runs', 'serves commands'].map((what) => `engine-restart | ${what} after`),
  },
  {
    script: 'follower-returns',
    cause: 'the old leader wins the election with about half of the seeds, and did in both recordings',
    observations: ['isolation 30 | leader changes'],
  },
  {
    script: 'restart-without-leader',
    cause: 'a command can time out while there is no leader',
    observations: ['Error response from daemon'],
  },
  {
    script: 'leader-returns',
    cause: STALE_VXLAN,
    observations: [
      ...FAILING_TASKS,
      ...[5, 30].map((seconds) => `isolation ${seconds} | overlay task runs after`),
    ],
  },
  {
    script: 'leader-returns',
    cause: 'a real leader that returned at once was shown as ready sooner',
    observations: ['engine-restart', 'orderly-reboot 5', 'power-cut 5'].map(
      (round) => `${round} | ready after`,
    ),
  },
  {
    script: 'leader-returns',
    cause: 'the time in which tasks are rejected varies more on real engines',
    observations: ['orderly-reboot 120', 'power-cut 5'].map((round) => `${round} | rejected overlay tasks`),
  },
];
