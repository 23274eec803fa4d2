// The cache of manager hosts must always agree with a scan of all machines.

import { expect, test } from 'vitest';
import { CommandHarness } from '../../lab/commands/harness.ts';

test.each([
  ['after each event', 'handled', 1],
  ['before each event', 'event', 1],
  ['now and then', 'handled', 7],
])('managers that come and go are found %s', (_, hook, every) => {
  const stage = new CommandHarness(3, 2);
  const { swarm } = stage.session;
  const found: string[] = [];
  const searched: string[] = [];
  swarm.watch({
    [hook]() {
      if (swarm.world.handled % every !== 0) return;
      found.push(
        swarm
          .managers()
          .map(([host]) => host)
          .join(),
      );
      searched.push(swarm.machines.flatMap(({ name }) => (swarm.managerOf(name) ? name : [])).join());
    },
  });
  for (const line of ['promote worker2', 'demote manager3']) {
    stage.docker(`node ${line}`);
    stage.lab('wait 30s');
  }
  for (const line of ['crash manager2', 'wait 5s', 'restart manager2', 'wait 5s']) stage.lab(line);
  expect(found).toEqual(searched);
  expect(new Set(found).size).toBe(4);
});

test('a new machine is not listed before its host exists', () => {
  const { swarm } = new CommandHarness(1, 0).session;
  const counts: number[] = [];
  swarm.watch({ event: () => void counts.push(swarm.managers().length) });
  swarm.addMachine({ name: 'extra', role: 'worker' });
  expect(new Set(counts)).toEqual(new Set([1]));
  expect(swarm.machines.map(({ name }) => name)).toEqual(['manager1', 'extra']);
});
