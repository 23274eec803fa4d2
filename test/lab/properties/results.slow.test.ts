// What campaigns read from the properties of a session, and the commands that measure or end something.

import { describe, expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { parseProperty } from '../../../src/lab/properties/conditions/parse.ts';
import { makeRoomForOutage, type PropertyResult } from '../../../src/lab/properties/result.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { CommandHarness } from '../commands/harness.ts';
import { runLines } from './run.ts';

const create = 'service create -q --name web -p 80:80 --constraint node.hostname==worker1 nginx';

function withWeb(...properties: string[]) {
  const harness = new CommandHarness();
  harness.docker(create);
  for (const text of properties) harness.session.properties.add(parseProperty(text));
  return harness;
}

describe('results', () => {
  test('have the outages of each operator', async () => {
    const { properties } = await runLines(
      [
        ['0s', "lab property 'web.running >= 1 within 1m'; lab property 'never managers 2 within 1m'"],
        ['0s', `lab property 'eventually managers 3'; lab property sometimes managers 2; docker ${create}`],
        ['20s', 'lab pause worker1; lab crash manager3'],
        ['23s', 'lab repair'],
      ],
      { until: '40s' },
    );
    const outages = [{ from: 20 * second, to: 23 * second }];
    const [always, never, eventually, sometimes] = properties.results;
    expect(always).toEqual({
      text: 'web.running >= 1 within 1m',
      operator: 'always',
      condition: { kind: 'running', service: 'web', comparison: '>=', count: 1 },
      within: 60 * second,
      service: 'web',
      wasTrue: true,
      isJudged: true,
      exposure: 'exposed',
      obligations: [{ service: 'web', machines: ['worker1'], isMet: false, costsQuorum: false }],
      outages,
    });
    expect(never).toMatchObject({ wasTrue: true, outages });
    expect(eventually).toMatchObject({
      within: 300 * second,
      outages: [{ from: 40 * second, to: 40 * second }],
    });
    expect(sometimes).toMatchObject({ wasTrue: true, outages: [] });
  });

  test('keep the longest outages', () => {
    const result: PropertyResult = { text: '', operator: 'always', within: 0, wasTrue: true, outages: [] };
    for (let i = 0; i < 500; i++) {
      makeRoomForOutage(result);
      result.outages.push({ from: i * 10, to: i * 10 + (i === 3 ? 9 : 1) });
    }
    expect(result.outages).toHaveLength(100);
    expect(result.outages[0]).toEqual({ from: 30, to: 39 });
  });
});

test('`sometimes` may be left to another run, but not with an unknown service', () => {
  const verdicts = (text: string, sharesSometimes: boolean) => {
    const { properties } = withWeb(text).session;
    properties.finish({ sharesSometimes });
    return properties.failures.map(({ verdict }) => verdict);
  };
  expect(verdicts('sometimes failed web', false)).toEqual(['violated']);
  expect(verdicts('sometimes failed web', true)).toEqual([]);
  expect(verdicts('sometimes failed wbe', true)).toEqual(['not tested']);
});

test('a verdict does not depend on who steps the world', () => {
  const failures = (wait: (harness: CommandHarness, time: string) => void) => {
    const harness = withWeb('web responds', 'web.running >= 1 within 20s');
    wait(harness, '5s');
    harness.lab('crash manager1 manager2 manager3 worker1 worker2');
    wait(harness, '30s');
    harness.session.properties.finish();
    return harness.session.properties.failures;
  };
  const inFibers = failures((harness, time) => harness.lab(`wait ${time}`));
  expect(inFibers).toHaveLength(2);
  expect(failures(({ session }, time) => new Lab(session).wait(time))).toEqual(inFibers);
});

describe('lab property --end', () => {
  test('counts the property as held, and stops its requests', () => {
    const harness = withWeb('web responds');
    expect(harness.lab('property --end web responds').exitCode).toBe(0);
    const { swarm, properties } = harness.session;
    const inputs = swarm.world.journal.length;
    harness.lab('wait 10s');
    expect(swarm.world.journal).toHaveLength(inputs);
    properties.finish();
    expect(harness.session.heldCount).toBe(1);
  });

  test('does not excuse a property that was never true', () => {
    const harness = withWeb('managers 5');
    harness.lab('property --end all');
    expect(harness.session.properties.failures).toMatchObject([{ verdict: 'violated', never: true }]);
  });

  test.each([
    ['managers 2', 'there is no such property to end; in force: "managers 3"'],
    ['all converged', 'is about the end of the run, so it cannot be ended earlier'],
  ])('rejects %s', (text, message) => {
    const { exitCode, err } = withWeb('managers 3', 'all converged').lab(`property --end ${text}`);
    expect([exitCode, err]).toEqual([1, expect.stringContaining(message)]);
  });
});

test('a window that a teardown cuts short is not tested', () => {
  const harness = withWeb('web.success >= 99% over 5m');
  harness.docker('service rm web');
  harness.session.properties.finish();
  expect(harness.session.properties.failures).toMatchObject([{ verdict: 'not tested' }]);
});

describe('lab expect', () => {
  test('tries `responds` through every machine', () => {
    const harness = withWeb();
    expect(harness.lab('expect web responds').exitCode).toBe(0);
    harness.lab('close-port manager2 4789/udp');
    expect(harness.lab('expect web responds').err).toContain('curl: (28)');
  });

  test('measures a whole window of `success`', () => {
    const harness = withWeb();
    harness.lab('close-port manager2 4789/udp');
    expect(harness.lab("expect 'web.success >= 80% over 10s'").exitCode).toBe(0);
    expect(harness.lab("expect 'web.success > 80% over 10s'").err).toContain(
      '2 of the last 10 requests failed',
    );
  });

  test('counts a starting container only against the condition', () => {
    const harness = new CommandHarness();
    harness.lab('image slow --healthy-after 1m');
    harness.docker('service create -d --name web slow');
    harness.lab('wait 10s');
    for (const comparison of ['>= 1', '<= 0', '= 0', '= 1'])
      expect(harness.lab(`expect 'web.running ${comparison}'`).err).toContain(
        '1 container of web runs, but 1 is not healthy',
      );
  });
});
