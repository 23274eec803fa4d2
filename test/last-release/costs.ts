// Failing runs, with their reports, may not take much more CPU time or memory than in the old release. The two builds
// run side by side, so that a busy machine slows both down alike.

import { type Usage, usageText } from '../bench/cli-run.ts';
import { type Builds, type Comparison, swarmlab, writeFiles } from './comparison.ts';

const atMost = 1.25;

/** Noise only adds to a figure, so the least of the rounds counts. */
const rounds = 3;

/** A scenario, because its report explains a failed assertion, and the report of a script does not. */
const scenario = (script: string): string =>
  `export default { title: 'A failure', cluster: { managers: 3, workers: 2 }, script(lab) {${script}\n} };`;

const scenarios = {
  'crash-loop.mjs': scenario(`
    lab.image('app:1', { exits: { after: '2s', code: 1 } });
    lab.service.create('web', { image: 'app:1' });
    lab.wait('1h');
    lab.until('web.running = 0');
    lab.expect('web.running = 1');`),
  'long-outage.mjs': scenario(`
    lab.service.create('web', { image: 'nginx', constraints: ['node.hostname==worker1'] });
    lab.untilConverged();
    lab.crash('worker1');
    lab.wait('10h');
    lab.expect('web.running = 1');`),
  'lost-quorum.mjs': scenario(`
    lab.service.create('web', { image: 'nginx', replicas: 3 });
    lab.untilConverged();
    lab.crash('manager2', 'manager3');
    lab.wait('1h');
    lab.expect('has quorum');`),
  'bad-update.mjs': scenario(`
    lab.image('app:2', { pull: 'missing' });
    lab.service.create('web', { image: 'app:1', replicas: 6, update: { parallelism: 0 } });
    lab.untilConverged();
    lab.property('web.running >= 1 within 30s');
    lab.service.update('web', { image: 'app:2' });
    lab.wait('5m');`),
};

async function usageOf(build: string, folder: string, file: string): Promise<Usage> {
  const { code, out, err, usage } = await swarmlab(build, folder, ['run', file]);
  if (code !== 1 || !/expected|is violated/.test(out + err))
    throw new Error(`${file} did not fail its check in ${build}: ${out}${err}`);
  return usage;
}

const least = (usages: readonly Usage[]): Usage => ({
  cpu: Math.min(...usages.map(({ cpu }) => cpu)),
  memory: Math.min(...usages.map(({ memory }) => memory)),
});

export async function compareCosts({ old, next }: Builds, folder: string): Promise<Comparison> {
  writeFiles(folder, scenarios);
  const rows: { text: string; isTooCostly: boolean }[] = [];
  for (const file of Object.keys(scenarios)) {
    const pairs: (readonly [Usage, Usage])[] = [];
    for (let round = 0; round < rounds; round++)
      pairs.push(await Promise.all([usageOf(old, folder, file), usageOf(next, folder, file)]));
    const [before, after] = [least(pairs.map(([first]) => first)), least(pairs.map(([, second]) => second))];
    const [cpu, memory] = [after.cpu / before.cpu, after.memory / before.memory];
    const ratios = `${cpu.toFixed(2)} times the CPU time and ${memory.toFixed(2)} times the memory`;
    rows.push({
      text: `${file} takes ${ratios} (old: ${usageText(before)}; new: ${usageText(after)})`,
      isTooCostly: Math.max(cpu, memory) > atMost,
    });
  }
  return {
    summary: rows.filter(({ isTooCostly }) => !isTooCostly).map(({ text }) => text),
    differences: rows.filter(({ isTooCostly }) => isTooCostly),
  };
}
