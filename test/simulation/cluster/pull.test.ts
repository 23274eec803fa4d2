// `docker pull` at a node, while the network fails.

import { expect, test } from 'vitest';
import { second } from '../../../src/simulation/model/duration.ts';
import { assembledSwarm } from './helpers.ts';

const timedOut =
  'Get "https://registry-1.docker.io/v2/": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)';

test('an interrupted transfer is requested again, and a silent registry fails the pull', () => {
  const swarm = assembledSwarm(1, 1);
  swarm.scriptImage('app', { pull: { kind: 'time', time: 10 * second } });
  const pull = () => swarm.sendCommand('worker1', { kind: 'node.pull', image: 'app', auth: '' });
  const cut = (duration: number) => {
    swarm.fault({ kind: 'cut', from: ['registry'], to: ['worker1'] });
    swarm.advance(duration);
    swarm.fault({ kind: 'heal' });
  };
  const broken = pull();
  swarm.advance(5 * second);
  cut(10 * second);
  expect(swarm.answerTo(broken)).toBeUndefined();
  swarm.advance(25 * second);
  expect(swarm.answerTo(broken)).toMatchObject({ image: { digest: expect.stringMatching(/^sha256:/) } });
  const silent = pull();
  cut(16 * second);
  expect(swarm.answerTo(silent)).toMatchObject({ error: { message: timedOut } });
});
