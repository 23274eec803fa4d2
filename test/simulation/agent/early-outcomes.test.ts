// What the managers see of a program that exits at once or listens late. The recordings are
// trials/exit-at-once and mesh/mesh-under-faults in test/conformance/real-swarm.

import { expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';

test.each(['--image app:2', '--image alpine --args false'])(
  'start-first to "%s" stops the old task',
  (flags) => {
    for (const seed of [1, 2, 3, 4]) {
      const lab = createLab({ managers: 1, workers: seed % 2, seed, invariants: true });
      lab.image('app:2', { exits: { after: '0s', code: 1 } });
      lab.docker('service create --name web --restart-delay 1m --update-order start-first app:1');
      lab.docker(`service update -d ${flags} web`);
      lab.wait('15s');
      expect(lab.alive('web')).toEqual([]);
    }
  },
);

test.each([
  [{ serves: { after: '20s' } }, 'true', [1, 1]],
  [{ serves: { after: '20s' } }, 'test -d /tmp', [1, 1]],
  [{ serves: { after: '20s' } }, 'false', [0, 0]],
  [{ serves: { after: '20s' } }, 'curl -f localhost', [0, 1]],
  [{ serves: { after: '20s' } }, '/app/check', [0, 1]],
  [{ health: { after: '20s' } }, 'exit 0', [1, 1]],
  [{ health: { after: '20s' } }, 'curl -f localhost', [0, 1]],
] as const)(
  'with %j, the health check "%s" lets %j tasks run after 15 and 30 s',
  (image, command, expected) => {
    const lab = createLab({ managers: 1, workers: 0, invariants: true });
    lab.image('app:1', image);
    lab.docker(`service create -d --name web --health-cmd '${command}' --health-start-period 1m app:1`);
    const counts = expected.map(() => {
      lab.wait('15s');
      return lab.running('web').length;
    });
    expect(counts).toEqual(expected);
  },
);
