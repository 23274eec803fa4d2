// A benchmark divides the CPU time of a workload by that of a reference, so the speed of the machine cancels out.

import { Bench } from 'tinybench';
import { sized } from './size.ts';

/** Does its work once, and returns the CPU time in seconds. */
export type Workload = () => Promise<number>;

export interface Benchmark {
  /** Selects it on the command line. */
  readonly name: string;
  readonly description: string;
  readonly workload: Workload;
  readonly reference: Workload;
  readonly referenceName: string;
  /** The largest ratio that is no miss. */
  readonly budget: number;
  readonly rounds: number;
  /** Both are processes that run at the same time, so a busy machine slows them down alike. */
  readonly isSideBySide?: true;
}

export interface Result {
  readonly benchmark: Pick<Benchmark, 'name' | 'description' | 'referenceName' | 'budget'>;
  readonly seconds: number;
  readonly referenceSeconds: number;
}

/** Noise only adds time, so the least time of the rounds counts. */
export async function measure(benchmark: Benchmark): Promise<Result> {
  const { reference, workload, rounds, isSideBySide } = benchmark;
  const bench = new Bench({
    iterations: sized(rounds, 1),
    time: 0,
    warmup: false,
    throws: true,
    concurrency: isSideBySide ? 'bench' : null,
  });
  for (const [name, run] of Object.entries({ reference, workload }))
    bench.add(name, async () => ({ overriddenDuration: 1_000 * (await run()) }), { async: true });
  await bench.run();
  const secondsOf = (name: string): number => {
    const result = bench.getTask(name)?.result;
    if (result?.state !== 'completed') throw new Error(`the ${name} of ${benchmark.name} has not completed`);
    return result.latency.min / 1_000;
  };
  return { benchmark, seconds: secondsOf('workload'), referenceSeconds: secondsOf('reference') };
}
