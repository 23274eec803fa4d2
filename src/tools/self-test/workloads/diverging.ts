// A workload for diverging Raft logs: an isolated leader appends entries that the others never get, and
// rejoins after they have moved on.

import type { Workload } from './workload.ts';

const write = 'docker node update --label-add zone={zone} {machine}';

export const diverging: Workload = {
  name: 'logs that diverge',
  weight: 2,
  managers: [3, 5],
  workers: [0],
  maxGap: 20,
  setupSeconds: 30,
  setup: ['{managerLinks}', '{before}', `lab isolate manager1; ${write} & sleep 25`],
  actions: [
    [3, 'manager', 'lab crash {each}; lab heal; lab restart {each}'],
    [1, 'manager', `lab isolate {manager}; ${write} &`],
    [2, 'manager', 'lab heal; lab link {apart} --latency 3s; docker node demote {manager}'],
  ],
  tables: {
    quality: ['--latency 100ms', '--latency 200ms --duplicate 90 --reorder 60'],
    before: [write, 'docker node demote manager3'],
  },
};
