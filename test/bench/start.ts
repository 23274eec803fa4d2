// Small first runs, beside bare Node.js. That reference never changes, so a slow drift over several releases shows.

import type { Benchmark } from './benchmark.ts';
import { cpuTime, program, swarmlab, written } from './processes.ts';

const steps = "lab.service.create('web', { image: 'nginx', replicas: 2 }); lab.untilConverged('web');";
const cluster = '{ managers: 1, workers: 1 }';
const script = 'docker service create --name web --replicas 2 nginx\ndocker service ls\n';
const scenario = `export default { title: 'Small', cluster: ${cluster}, script(lab) { ${steps} } };`;
const lab = `import { createLab } from 'swarmlab'; const lab = createLab(${cluster}); ${steps}`;

export const smallScript = swarmlab('run', written('small.sh', script));

const starts = [
  ['script', 'a script of two commands', smallScript, 6.5],
  ['scenario', 'a small scenario', swarmlab('run', written('small.ts', scenario)), 5.5],
  ['lab', 'a small `createLab` program', program(lab), 4.5],
  ['testing', 'an import of `swarmlab/testing`', program("import 'swarmlab/testing';"), 5.5],
] as const;

export const besideBareNode = starts.map(
  ([name, description, command, budget]): Benchmark => ({
    name: `start/${name}`,
    description,
    workload: () => cpuTime('.', command),
    reference: () => cpuTime('.', { args: ['-e', '0'] }),
    referenceName: '`node -e 0`',
    budget,
    rounds: 11,
  }),
);
