import { holds, type Lab, plans } from 'swarmlab/testing';
import { test } from 'vitest';

const [a, b] = [{ labels: { zone: 'a' } }, { labels: { zone: 'b' } }];
const cluster = { managers: 3, workers: 4, nodes: { worker1: a, worker2: a, worker3: b, worker4: b } };

function setup(lab: Lab): void {
  const placement = { constraints: ['node.role==worker'], spread: ['node.labels.zone'] };
  lab.service.create('web', { image: 'nginx', replicas: 2, ...placement });
  lab.untilConverged();
}

function inEveryZone(lab: Lab): boolean {
  const busy = lab.nodes().filter((node) => lab.containers(node.name).length > 0);
  return ['a', 'b'].every((zone) => busy.some((node) => node.labels.get('zone') === zone));
}

test('every zone keeps a replica', async () => {
  const property = holds({ name: 'both zones run', when: 'always', within: '2m', holds: inEveryZone });
  const faults = { kinds: ['crash', 'drain'], targets: ['workers'], concurrent: 1 } as const;
  await property.assert(plans({ cluster, setup, faults }), { numRuns: 20 });
}, 60_000);
