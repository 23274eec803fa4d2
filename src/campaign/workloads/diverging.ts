// Logs that diverge: a leader that is cut off writes what the others never get, and comes back after they have gone on.

import type { Theme } from './workload.ts';

const write = 'docker node update --label-add zone={zone} {machine}';

export const diverging: Theme = {
  name: 'logs that diverge',
  often: 2,
  managers: [3, 5],
  workers: [0],
  pace: 20,
  staging: 30,
  stage: ['{managerLinks}', '{before}', `lab isolate manager1; ${write} & sleep 25`],
  deeds: [
    [3, 'manager', 'lab crash {each}; lab heal; lab restart {each}'],
    [1, 'manager', `lab isolate {manager}; ${write} &`],
    [2, 'manager', 'lab heal; lab link {apart} --latency 3s; docker node demote {manager}'],
  ],
  tables: {
    quality: ['--latency 100ms', '--latency 200ms --duplicate 90 --reorder 60'],
    before: [write, 'docker node demote manager3'],
  },
};
