// Makes snapshots, restarts and changes of leader hit the work of a workload while it is in progress.

import type { LineTemplate, Template } from '../templates.ts';
import type { Workload } from './workload.ts';

const interruptions: readonly Template[] = [
  [3, 'lab crash {leader}; sleep {outage}; lab restart {each}'],
  [2, 'lab isolate {leader}; sleep 25; lab heal'],
  [2, 'lab crash {each}; lab restart {each}'],
  [2, 'name={leader}; docker node demote $name; sleep 12; ssh manager3 docker node promote $name'],
  [2, 'name={machine}; lab crash $name; sleep {outage}; lab restart $name'],
  // After a restart a log begins at its snapshot, so a manager that was behind is sent one.
  [2, 'lab crash manager3; sleep 8; lab crash {each}; lab restart {each}'],
];

/** The same workload on three managers that take snapshots often, with an interruption in one action of three. */
export function interrupted(workload: Workload): Workload {
  const actions = workload.actions.flatMap(([weight, on, text]): LineTemplate[] => [
    [2 * weight, on, text],
    // The swarm then has time to recover, and to show that it continues the work without being woken.
    [weight, on, `{ sleep {instant}; {interruption}; } & ${text}`, 45],
  ]);
  return {
    ...workload,
    name: `${workload.name}, interrupted`,
    managers: [3],
    maxGap: Math.min(workload.maxGap, 15),
    setup: ['docker swarm update --snapshot-interval {entries}', ...workload.setup],
    actions,
    tables: {
      ...workload.tables,
      interruption: interruptions,
      leader: ['$(lab status | grep ^leader | cut -c 9-)'],
      instant: ['0.005', '0.02', '0.15', '1', '3', '6'],
      outage: ['0', '5', '25'],
    },
  };
}
