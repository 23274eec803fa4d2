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

test('a new machine is listed from the event that adds its host', () => {
  const { swarm } = new CommandHarness(1, 0).session;
  const seen = new Set<string>();
  swarm.watch({ handled: () => void seen.add(`${swarm.world.hasHost('extra')} ${swarm.machines.length}`) });
  swarm.faultLater({ kind: 'heal' }, 0);
  swarm.addMachine({ name: 'extra', role: 'worker' });
  expect([...seen]).toEqual(['false 1', 'true 2']);
});
