// The time to commit an entry on 3, 5 and 7 nodes, beside the Raft of the baseline. The machine's speed changes
// from second to second, so the two take turns of about a millisecond.

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { besideBaseline, buildOfBaseline } from './baseline.ts';
import type { BenchRow } from './budget.ts';
import { heapReference, OPERATIONS } from './hold.ts';
import type * as Pump from './raft-pump.ts';
import { ENTRIES } from './raft-pump.ts';
import { sized } from './size.ts';

const turns = sized(2_000, 2);

/** Each build gets its own copy of the pump, because V8 optimizes code for the objects that it has seen. */
async function pumpOf(build: string, nodes: number): Promise<() => void> {
  const library: Pump.Library = await import(pathToFileURL(join(build, 'dist/raft/index.js')).href);
  const { pump }: typeof Pump = await import(`./raft-pump.js?${encodeURIComponent(build)}`);
  return pump(library, nodes);
}

/** The median time of a call of each function, in microseconds. */
function mediansOf(calls: readonly (() => void)[]): number[] {
  const measured = calls.map((call) => ({ call, times: new Float64Array(turns) }));
  for (let turn = 0; turn < turns; turn += 1) {
    for (const { call, times } of measured) {
      const start = performance.now();
      call();
      times[turn] = (performance.now() - start) * 1_000;
    }
  }
  return measured.map(({ times }) => times.sort()[turns / 2] ?? Number.NaN);
}

export async function benchRaft(): Promise<BenchRow[]> {
  const base = buildOfBaseline();
  const rows: BenchRow[] = [];
  for (const nodes of [3, 5, 7]) {
    const calls = [await pumpOf('.', nodes), await pumpOf(base, nodes), heapReference()];
    const [now = 0, before = 0, heap = 0] = mediansOf(calls);
    // Heap operations relate the time to etcd's, which was measured on another machine.
    const figure = `${(now / ENTRIES / (heap / OPERATIONS)).toFixed(0)} heap operations`;
    rows.push(besideBaseline(`raft: commit an entry on ${nodes} nodes`, figure, now / before));
  }
  return rows;
}
