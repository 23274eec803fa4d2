// The observations in which the simulator is known to differ, with their causes.

import type { Comparison } from './compare.ts';

interface KnownDifference {
  readonly script: string;
  readonly cause: string;
  /** As the script prints them, without their values. */
  readonly observations: readonly string[];
  /** The recorded values that may be missing. Without this list, every difference is excused. */
  readonly missing?: readonly string[];
  /** With `missing`: the simulator's usual outcome may also be one that was never recorded. */
  readonly isUnusual?: true;
}

const STALE_VXLAN = 'the overlay was unusable after an engine restart';
const STALLED_LOOKUPS = 'lookups of the registry stalled for up to 5 s in the first recording';
const NOT_REPEATED = 'cause unknown: one real trial gave it, and a second recording did not';
const SLOW_RECOVERY =
  'a leader that was away for over 53 s can reconnect late and force an election, as real ones do in minute-away';
const DURING_TRANSFER =
  'the real second update came after the transfer of the leadership, and here it often comes during it';
const UNKNOWN = 'cause unknown';
const FAILING_TASKS = ['engine-restart | overlay task runs after', 'engine-restart | rejected overlay tasks'];

/**
 * Lines that are no observations: the errors of `docker inspect` in a round of `returns/` that began without a task
 * on the overlay, and updates to a bad entrypoint, because the simulator cannot know the files of an image.
 */
export const NOT_OBSERVED = /^invalid task name or ID$|^[\w -]+ \|$|^s\d+ bad-entrypoint /;

export function knownCause(script: string, { what, missing, isUsual }: Comparison): string | undefined {
  return KNOWN_DIFFERENCES.find(
    (known) =>
      known.script === script &&
      known.observations.includes(what) &&
      (known.missing === undefined ||
        ((isUsual || known.isUnusual) && missing.every((value) => known.missing?.includes(value)))),
  )?.cause;
}

const KNOWN_DIFFERENCES: readonly KnownDifference[] = [
  {
    script: 'demoted-leader',
    cause:
      'up to two of eight real trials took longer, at a load of 30 to 58, and the manager stops at once here',
    observations: ['old leader is no manager', 'old leader is a ready worker', 'another leader'].map(
      (what) => `demoted leader | ${what}`,
    ),
    missing: ['3 to 8 s', '8 to 20 s'],
  },
  {
    script: 's11-global',
    cause: 'only the trial at a load of over 30 was this slow',
    observations: ['agent.running >= 3 within 42s'],
    missing: ['violated'],
  },
  {
    script: 'mesh-under-faults',
    cause: '9 of 20 seeds lose requests, and the rollback was recorded on a slow machine',
    observations: ['section 11 (## start-first to a crash, with a rollback)'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'updates-drain-101',
    cause: STALLED_LOOKUPS,
    observations: ['b2 exits-later global stop-first rollback 1 0s 0 drain'],
    missing: ['rollback_completed, slots hit 3, old running 1, running 1'],
    isUnusual: true,
  },
  {
    script: 'updates-drain-102',
    cause: STALLED_LOOKUPS,
    observations: ['a5 missing 2 stop-first rollback 1 0s 0.4 scale-to-1-after-3s'],
    missing: ['rollback_completed, slots hit 2, old running 0, running 0'],
    isUnusual: true,
  },
  {
    script: 'updates-drain-102',
    cause: STALLED_LOOKUPS,
    observations: ['b0 missing 3 stop-first rollback 2 4s 0 drain'],
    missing: ['rollback_completed, slots hit 2, old running 2, running 2'],
  },
  {
    script: 'updates-drain-102',
    cause: 'it occurs in 9 of the 180 trials of 60 seeds, and in none of the first 20 seeds',
    observations: ['b3 unhealthy 3 stop-first pause 1 0s 0 drain'],
    missing: ['paused, slots hit 3, old running 0, running 0'],
  },
  {
    script: 'updates-leader-203',
    cause: 'it occurs in 6 of the 180 trials of 60 seeds, and in none of the first 20 seeds',
    observations: ['b3 unhealthy 4 stop-first rollback 1 4s 0 lost-leader'],
    missing: ['rollback_started, slots hit 2, old running 1, running 1'],
  },
  {
    script: 'updates-leader-204',
    cause: SLOW_RECOVERY,
    observations: ['never'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'new-swarm-60',
    cause: 'one of 86 real trials gave it, and so does one of 300 seeds; the suite odds compares the shares',
    observations: ['healthy nodes marked down', 'tasks of healthy nodes replaced'].map(
      (what) => `power cut of leader for 60 s | ${what}`,
    ),
    missing: ['1 managers, 1 workers', '2'],
  },
  {
    script: 'updates-leader-104',
    cause: SLOW_RECOVERY,
    observations: ['never', 'Error response from daemon'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'updates-leader-104',
    cause: STALLED_LOOKUPS,
    observations: ['a2 bad-mount 3 start-first rollback 1 0s 0 second-update-after-1s'],
    missing: ['rollback_paused, slots hit 2, old running 1, running 1'],
  },
  {
    script: 'updates-leader-104',
    cause: 'a task that exits at once is always seen running here, and a real one was not',
    observations: ['a3 exits-at-once 3 start-first rollback 1 0s 0'],
    missing: ['rollback_completed, slots hit 1, old running 3, running 3'],
  },
  {
    script: 'updates-leader-104',
    cause: STALLED_LOOKUPS,
    observations: ['b0 unhealthy 1 start-first pause 1 4s 0 lost-leader'],
    missing: [
      'paused, slots hit 1, old running 0, running 0',
      'paused, slots hit 1, old running 1, running 1',
    ],
    isUnusual: true,
  },
  {
    script: 'updates-leader-104',
    cause: `${STALLED_LOOKUPS}; the cause of the outcome with a new task is unknown`,
    observations: ['b2 exits-later 1 start-first rollback 1 4s 0 lost-leader'],
    missing: [
      'completed, slots hit 1, old running 0, running 1',
      'rollback_completed, slots hit 1, old running 1, running 1',
    ],
  },
  {
    script: 'updates-drain-202',
    cause: NOT_REPEATED,
    observations: ['b2 exits-later 4 start-first rollback 1 0s 0 drain'],
    missing: ['completed, slots hit 4, old running 2, running 2'],
  },
  {
    script: 'updates-leader-203',
    cause: 'the scale-down met the updater while it replaced a slot, or just as it finished',
    observations: ['a6 good 2 start-first rollback 1 0s 0 scale-to-1-after-1s'],
    missing: [
      'none, slots hit 2, old running 0, running 2',
      'completed, slots hit 1, old running 0, running 1',
    ],
  },
  {
    script: 'updates-history-305',
    cause: UNKNOWN,
    observations: ['a5 good 4 stop-first rollback 1 0s 0 lost-leader'],
    missing: ['completed, slots hit 4, old running 0, running 4'],
    isUnusual: true,
  },
  {
    script: 'updates-history-305',
    cause: SLOW_RECOVERY,
    observations: ['never'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'late-return',
    cause: 'one of 32 real trials gave it, and so do 6 of the 176 trials of the seeds 2 to 45',
    observations: ['3 managers, late return | no leader after the return'],
    missing: ['25 to 60 s'],
  },
  {
    script: 'late-return',
    cause: SLOW_RECOVERY,
    observations: ['Error response from daemon'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'history-restarts',
    cause: 'the reaper deletes either of two tasks (R-O137), and chose the same in all three real trials',
    observations: ['limit 1, the manager restarts | tasks of killed'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'health-test',
    cause:
      'the state is up to 2 s younger here, because a pull takes 1 to 3 s and the registry of the rig is local',
    observations: [37, 38, 39].map((seconds) => `state Starting ${seconds} seconds ago`),
  },
  {
    script: 'snapshot-leader',
    cause: 'the files of snapshots are not simulated',
    observations: ['before | snapshots on m1', 'two managers join | m2 has a snapshot'],
  },
  {
    script: 'snapshot-leader',
    cause:
      'in one of three real trials, a task without a restart was lost with its node, which one of 20 seeds gives with another count of agents',
    observations: ['one of them leads | services'],
  },
  {
    script: 'snapshot-leader',
    cause: 'the same trial lost the tasks of that node, so the script then had no container to kill',
    observations: [
      'one of them leads | tasks of once',
      'one of them leads | last tasks of web',
      'docker',
      'Usage',
      "See 'docker kill --help' for more information",
    ],
  },
  {
    script: 'changes-1',
    cause: DURING_TRANSFER,
    observations: ['demote-two leader 0 | demote'],
    missing: ['exit 1, Unknown raft: failed to process the request: node lost leader status'],
    isUnusual: true,
  },
  {
    script: 'changes-3',
    cause: DURING_TRANSFER,
    observations: ['demote-two leader 0 | demote'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'changes-3',
    cause: UNKNOWN,
    observations: ['demote-leave leader 0 | nodes'],
    missing: ['1 X Down 2 manager Ready Member 2 worker Ready'],
  },
  {
    script: 'changes-in-faults-2',
    cause:
      'the nodes are listed while they register after a late election, and the seeds meet other moments of it',
    observations: ['cut-demote-other follower 0 | nodes'],
    missing: [
      '1 X Ready Member 1 manager Ready 1 manager Unknown Member 1 worker Ready 1 worker Unknown',
      '1 X Ready Member 2 manager Ready Member 2 worker Ready',
    ],
    isUnusual: true,
  },
  {
    script: 'three-managers',
    cause: UNKNOWN,
    observations: ['3 managers, cannot-send | no extra container'],
    missing: ['0 to 20 s'],
  },
  {
    script: 'traefik',
    cause: 'over half of the seeds also answer 502, which the only recording did not',
    observations: ['crash, statuses', 'start-first, statuses'],
    missing: [],
    isUnusual: true,
  },
  {
    script: 'job-after-second-term',
    cause: 'a leaked job orchestrator duplicates every task here, and real jobs had often run fewer times',
    observations: ['runs of job'],
    missing: ['2', '3'],
  },
  {
    script: 'manager-returns',
    cause: 'the slowest of the 120 trials of 20 seeds takes 86 s',
    observations: ['manager3 is ready'],
    missing: ['110 s'],
  },
  {
    script: 'worker-returns',
    cause: 'real workers needed up to 4 s more',
    observations: ['ready', 'plain task runs'].map((what) => `isolation 30 | ${what} after`),
  },
  {
    script: 'follower-returns',
    cause: STALE_VXLAN,
    observations: [...FAILING_TASKS, 'orderly-reboot 5 | rejected overlay tasks'],
  },
  {
    script: 'follower-returns',
    cause: 'real engines, on a busy machine, needed up to 4 s more to start',
    observations: ['engine-restart | plain task runs after'],
  },
  {
    script: 'leader-returns',
    cause: 'writes fail after the return with 9 of 20 seeds, and did in both recordings',
    observations: ['isolation 30 | writes fail after its return'],
    missing: [],
    isUnusual: true,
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
    cause: 'the time in which tasks are rejected varies more on real engines',
    observations: ['orderly-reboot 120', 'power-cut 5'].map((round) => `${round} | rejected overlay tasks`),
  },
];
