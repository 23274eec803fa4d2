// Go's 64-bit integers and nanosecond durations round-trip exactly.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { inBothTiers } from '../../support/tiers.ts';
import { EngineHarness, statusAndMessage } from './drive.ts';

const large = '9007199254740993';
const largest = '9223372036854775807';
const largestUnsigned = '18446744073709551615';

/** Builds JSON as text, because JavaScript numbers cannot hold these values. */
function spec(task: string, rest = '"Mode":{"Replicated":{"Replicas":1}}'): string {
  return `{"Name":"a","TaskTemplate":{${task}},${rest}}`;
}

function create(bench: EngineHarness, body: string): void {
  const { status, text } = bench.send('manager1', 'POST', '/services/create', body);
  expect([status, text]).toEqual([201, expect.stringContaining('"ID"')]);
}

function inspected(bench: EngineHarness, target = '/services/a'): string {
  return bench.send('manager1', 'GET', target).text;
}

test('every integer and duration of a service round-trips, also in its tasks and previous spec', () => {
  const bench = EngineHarness.assembled(1, 0);
  const task = [
    `"ContainerSpec":{"Image":"nginx","Mounts":[{"Type":"tmpfs","Target":"/t","TmpfsOptions":{"SizeBytes":${large}}}]`,
    '"StopGracePeriod":1000000001',
    '"Healthcheck":{"Test":["CMD","x"],"Interval":1000001,"Timeout":1000002,"StartPeriod":1000003,"StartInterval":1000004}',
    `"Ulimits":[{"Name":"nofile","Hard":${largest},"Soft":${large}}],"OomScoreAdj":-${large}}`,
    `"Resources":{"Limits":{"NanoCPUs":${large},"MemoryBytes":${largest},"Pids":${large}}}`,
    `"RestartPolicy":{"Condition":"any","Delay":1500,"MaxAttempts":${largestUnsigned},"Window":1}`,
    `"Placement":{"MaxReplicas":${largestUnsigned}}`,
    `"ForceUpdate":${largestUnsigned}`,
  ].join();
  const update = `"UpdateConfig":{"Parallelism":${largestUnsigned},"Delay":5,"Monitor":${largest},"MaxFailureRatio":0,"Order":"stop-first"}`;
  create(bench, spec(task, `"Mode":{"Replicated":{"Replicas":1}},${update}`));
  const sent = (text: string): readonly string[] =>
    [...text.matchAll(/"(\w+)":(-?[0-9]+)/g)].map(([, name = '', digits = '']) => `${name} ${digits}`);
  const wanted = sent(`${task},${update}`).filter((each) => !each.startsWith('MaxFailureRatio'));
  expect(sent(inspected(bench))).toEqual(expect.arrayContaining([...wanted]));
  const { Version } = JSON.parse(inspected(bench));
  const other = spec('"ContainerSpec":{"Image":"nginx"}');
  expect(bench.send('manager1', 'POST', `/services/a/update?version=${Version.Index}`, other).status).toBe(
    200,
  );
  const [now = '', before = ''] = inspected(bench).split('"PreviousSpec"');
  expect(sent(now).filter((each) => wanted.includes(each))).toEqual([]);
  expect(sent(before)).toEqual(expect.arrayContaining([...wanted]));
  bench.swarm.advance(1_000_000);
  expect(sent(inspected(bench, '/tasks'))).toEqual(
    expect.arrayContaining([`ForceUpdate ${largestUnsigned}`, 'Delay 1500', `Hard ${largest}`]),
  );
});

test('incrementing ForceUpdate changes the spec, even beyond 2^53', () => {
  const bench = EngineHarness.assembled(1, 0);
  const forced = (count: string): string => spec(`"ContainerSpec":{"Image":"nginx"},"ForceUpdate":${count}`);
  create(bench, forced('9007199254740993'));
  bench.swarm.advance(20_000_000);
  const { Version } = JSON.parse(inspected(bench));
  bench.send('manager1', 'POST', `/services/a/update?version=${Version.Index}`, forced('9007199254740994'));
  bench.swarm.advance(20_000_000);
  expect(bench.get<readonly unknown[]>('manager1', '/tasks')).toHaveLength(2);
});

test('arbitrary durations and integers round-trip', inBothTiers, () => {
  const bench = EngineHarness.assembled(1, 0);
  create(bench, spec('"ContainerSpec":{"Image":"nginx"}'));
  fc.assert(
    fc.property(
      fc.bigInt({ min: 0n, max: 2n ** 63n - 1n }),
      fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
      (duration, count) => {
        const { Version } = JSON.parse(inspected(bench));
        const body = spec(
          `"ContainerSpec":{"Image":"nginx"},"RestartPolicy":{"Delay":${duration}},"ForceUpdate":${count}`,
          '"Mode":{"Replicated":{"Replicas":0}}',
        );
        const answer = bench.send('manager1', 'POST', `/services/a/update?version=${Version.Index}`, body);
        expect([answer.status, answer.text]).toEqual([200, '{"Warnings":null}\n']);
        const [now = ''] = inspected(bench).split('"PreviousSpec"');
        expect(now).toContain(`"RestartPolicy":{"Condition":"any","Delay":${duration},`);
        expect(now).toContain(`"ForceUpdate":${count},`);
      },
    ),
    { numRuns: 30 },
  );
});

test('integers in swarm and volume specs round-trip', () => {
  const bench = EngineHarness.assembled(1, 0);
  const { Spec, Version } = JSON.parse(inspected(bench, '/swarm'));
  const body = JSON.stringify(Spec)
    .replace(/"SnapshotInterval":[0-9]+/, `"SnapshotInterval":${largestUnsigned}`)
    .replace(/"HeartbeatPeriod":[0-9]+/, '"HeartbeatPeriod":5000000001')
    .replace(/"NodeCertExpiry":[0-9]+/, '"NodeCertExpiry":31536000000000001');
  expect(bench.send('manager1', 'POST', `/swarm/update?version=${Version.Index}`, body).status).toBe(200);
  const swarm = inspected(bench, '/swarm');
  for (const field of [
    `"SnapshotInterval":${largestUnsigned}`,
    '"HeartbeatPeriod":5000000001',
    '"NodeCertExpiry":31536000000000001',
  ]) {
    expect(swarm).toContain(field);
  }
  const range = `"CapacityRange":{"RequiredBytes":${large},"LimitBytes":${largest}}`;
  const volume = `{"Name":"v","Driver":"csi","ClusterVolumeSpec":{${range}}}`;
  expect(bench.send('manager1', 'POST', '/volumes/create', volume).status).toBe(201);
  expect(inspected(bench, '/volumes/v')).toContain(range);
});

// encoding/json of Go, UnmarshalTypeError.
test.each([
  ['"ForceUpdate":18446744073709551616', 'ForceUpdate', 'number 18446744073709551616', 'TaskSpec', 'uint64'],
  ['"ForceUpdate":-1', 'ForceUpdate', 'number -1', 'TaskSpec', 'uint64'],
  [
    '"RestartPolicy":{"Delay":9223372036854775808}',
    'RestartPolicy.Delay',
    'number 9223372036854775808',
    'RestartPolicy',
    'time.Duration',
  ],
  ['"RestartPolicy":{"Delay":1.5}', 'RestartPolicy.Delay', 'number 1.5', 'RestartPolicy', 'time.Duration'],
])('%s is out of range', (task, path, value, struct, type) => {
  const bench = EngineHarness.assembled(1, 0);
  const answer = bench.send('manager1', 'POST', '/services/create', spec(task));
  const message = `invalid JSON: json: cannot unmarshal ${value} into Go struct field ${struct}.TaskTemplate.${path} of type ${type}`;
  expect(statusAndMessage(answer)).toEqual([400, message]);
});

// strconv.ParseUint accepts 64 bits; the manager then rejects the version as out of sequence.
test('a version has 64 bits', () => {
  const bench = EngineHarness.assembled(1, 0);
  const body = spec('"ContainerSpec":{"Image":"nginx"}');
  create(bench, body);
  const update = (version: string) =>
    statusAndMessage(bench.send('manager1', 'POST', `/services/a/update?version=${version}`, body));
  expect(update(largestUnsigned)).toEqual([500, 'rpc error: code = Unknown desc = update out of sequence']);
  expect(update('18446744073709551616')).toEqual([
    400,
    `invalid service version '18446744073709551616': strconv.ParseUint: parsing "18446744073709551616": value out of range`,
  ]);
});
