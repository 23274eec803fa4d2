// A monitor sleeps through most events. It must see what one that looks after every event sees.

import { expect, test } from 'vitest';
import { parseProperty } from '../../../src/lab/properties/conditions/parse.ts';
import { createProbe } from '../../../src/lab/properties/conditions/probes.ts';
import type { PropertyHost } from '../../../src/lab/properties/host.ts';
import { CommandHarness } from '../commands/harness.ts';

function observe(text: string, lines: readonly string[], maySleep: boolean) {
  const harness = new CommandHarness();
  harness.docker('service create -q --name web -p 80:80 --constraint node.hostname==worker1 nginx');
  const { properties, swarm } = harness.session;
  const { condition, ...property } = parseProperty(text);
  let reads = 0;
  properties.add({
    ...property,
    createProbe: (host: PropertyHost) => {
      const { inputs, ...probe } = createProbe(condition, host, property.operator);
      const holds = () => {
        reads += 1;
        return probe.holds();
      };
      return { ...probe, holds, ...(maySleep && inputs && { inputs }) };
    },
  });
  for (const line of ['wait 2500ms', ...lines]) harness.lab(line);
  properties.finish();
  const { failures, results } = properties;
  return { reads, seen: { failures, results, digest: swarm.world.digest } };
}

const blip = ['pause worker1', 'wait 3300ms', 'resume worker1'];

test.each<[property: string, lines: string[], verdicts: string[]]>([
  ['web responds within 20s', blip, []],
  ['web responds within 1500ms', blip, ['violated']],
  ['web.success >= 90% over 10s', blip, ['violated']],
  ['eventually web responds within 1m', ['crash worker1'], []],
  ['web.running >= 1 within 20s', blip, []],
  ['web.running >= 1 within 1500ms', blip, ['violated']],
  ['web.running <= 1', ['reboot worker1', 'wait 2m'], []],
  ['has quorum within 5s', ['reboot manager1', 'reboot manager2', 'wait 1m'], ['violated']],
  ['never node worker1 down', ['crash worker1'], ['violated']],
  // The limit ends later than the swarm becomes quiet, so an early end would hide the violation.
  ['web responds within 70500ms', ['crash worker1'], ['violated']],
])('%s after %j', (text, lines, verdicts) => {
  const [asleep, awake] = [observe(text, lines, true), observe(text, lines, false)];
  expect(asleep.seen).toEqual(awake.seen);
  expect(asleep.seen.failures.map(({ verdict }) => verdict)).toEqual(verdicts);
  expect(asleep.reads).toBeLessThan(awake.reads / 5);
});
