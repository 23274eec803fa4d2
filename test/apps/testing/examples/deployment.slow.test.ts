import { holds, type Lab, plans } from 'swarmlab/testing';
import { test } from 'vitest';

function deploy(lab: Lab): void {
  lab.image('web:2', { health: { after: '10s' } });
  lab.service.create('web', { image: 'web:1', replicas: 4, update: { failureAction: 'continue' } });
  lab.untilConverged();
  lab.service.update('web', { image: 'web:2' });
  lab.faults.begin();
  lab.until('update web completed', '5m');
}

test('a deployment ends within five minutes, although a worker fails', async () => {
  const faults = { kinds: ['crash', 'reboot'], targets: ['workers'], concurrent: 1, rounds: 1 } as const;
  await holds('eventually image web web:2').assert(plans({ setup: deploy, faults }), { numRuns: 20 });
}, 60_000);
