// Event loop benchmark: the per-event overhead of a world (digest, causes, random streams and contexts). A
// thousand self-rearming timers are compared with the hold model on a bare heap in the same run.

import { Bench } from 'tinybench';
import type { Program } from '../../src/simulation/sim/context.ts';
import { World } from '../../src/simulation/sim/world.ts';
import type { BenchRow } from './budget.ts';
import { heapReference, OPERATIONS } from './hold.ts';

const pending = 1_000;

interface Ticking {
  config: null;
  state: { random: number };
  body: { readonly kind: 'tick'; readonly timer: number };
  record: null;
  note: { readonly kind: 'none' };
}

const ticking: Program<Ticking> = {
  boot(context) {
    const state = { random: 12_345 };
    for (let timer = 0; timer < pending; timer += 1) context.later(delay(state), { kind: 'tick', timer });
    return state;
  },
  handle(context, state, body) {
    context.later(delay(state), { kind: 'tick', timer: body.timer });
  },
};

/** Chooses delays the same way as the heap reference. */
function delay(state: Ticking['state']): number {
  state.random = (Math.imul(state.random, 1_103_515_245) + 12_345) & 0x7fffffff;
  return 1 + ((state.random >> 8) % 100_000);
}

/** A world with its timers set, and a function that handles OPERATIONS events. */
function worldLoop(): () => void {
  const world = new World<Ticking>(ticking, 'bench');
  world.inject({ kind: 'fault', fault: { kind: 'add', host: 'm1', config: null } });
  world.step();
  return () => {
    for (let done = 0; done < OPERATIONS; done += 1) world.step();
    if (world.pending !== pending) throw new Error('a timer was lost');
  };
}

/** Measures the world's loop against the heap, in one run. */
export async function benchWorld(): Promise<BenchRow[]> {
  const bench = new Bench({ time: 1_000, warmupTime: 500 });
  bench.add('heap', heapReference());
  bench.add('world', worldLoop());
  await bench.run();
  const [heap, world] = ['heap', 'world'].map((name) => {
    const result = bench.getTask(name)?.result;
    if (result === undefined || !('latency' in result)) throw new Error(`${name} was not measured`);
    return (OPERATIONS * 1_000) / result.latency.p50;
  });
  if (heap === undefined || world === undefined) throw new Error('a measurement is missing');
  const ratio = heap / world;
  return [
    {
      name: 'world: handle an event, 1,000 pending',
      figure: `${(world / 1e6).toFixed(2)} M/s`,
      ratio: `${ratio.toFixed(2)} heap operations`,
      value: ratio,
      atMost: 2.5,
    },
  ];
}
