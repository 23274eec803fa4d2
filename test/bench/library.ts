// Library benchmark: the cost of one `createLab`, and of listeners and an invariant.

import { createLab } from '../../src/apps/library/create-lab.ts';
import type { Lab } from '../../src/lab/api/lab.ts';
import { eventKinds } from '../../src/lab/observe/events/lab-event.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';
import type { BenchRow } from './budget.ts';
import { compare, row } from './waiting.ts';

const cluster = { managers: 3, workers: 2 };
const repeats = 20;

export async function benchLibrary(): Promise<BenchRow[]> {
  const creation = timed(() => createLab(cluster));
  const ofCreation = compare(
    creation,
    timed(() => runScenario({ title: '', cluster, script: () => {} })),
  );
  const plain = updating(() => {});
  const listening = updating((lab) => eventKinds.map((kind) => lab.on(kind, () => {})));
  const checking = updating((lab) =>
    lab.invariant('terms', () => lab.raftState().every(({ term }) => term > 0)),
  );
  return [
    {
      ...row('library: createLab, beside an empty scenario', ofCreation, 1.75),
      figure: `${(creation() / 1_000).toFixed(1)} ms`,
    },
    row('library: an update with listeners, beside one without', compare(listening, plain), 1.62),
    row('library: an update with an invariant, beside one without', compare(checking, plain), 1.75),
  ];
}

function updating(observe: (lab: Lab) => void): () => number {
  return timed(() => {
    const lab = createLab(cluster);
    observe(lab);
    lab.service.create('web', { image: 'web:1', replicas: 5 });
    lab.untilConverged();
    lab.service.update('web', { image: 'web:2' });
    lab.wait('1m');
    lab.finish();
  });
}

/** Returns a function that measures the CPU time of one call, in microseconds. */
function timed(work: () => void): () => number {
  return () => {
    const start = process.cpuUsage();
    for (let i = 0; i < repeats; i++) work();
    return process.cpuUsage(start).user / repeats;
  };
}
