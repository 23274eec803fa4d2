// Plain JavaScript can pass anything. Each public function refuses an argument of the wrong type with a message of its
// own, before it changes the swarm.

import * as main from 'swarmlab';
import * as serving from 'swarmlab/server';
import * as testing from 'swarmlab/testing';
import { expect, onTestFinished, test } from 'vitest';
import { isRecord } from '../../../src/simulation/model/is-record.ts';
import * as signatures from './signatures.ts';
import { invoke, wrongCalls } from './wrong-calls.ts';

/** The paths of the methods of an object, and of its groups of methods, such as `service.create`. */
function methodsOf(object: object, isGroup = false): readonly string[] {
  const names = new Set<string>();
  for (
    let each = object;
    ![Object.prototype, Function.prototype, null].includes(each);
    each = Object.getPrototypeOf(each)
  )
    for (const name of Object.getOwnPropertyNames(each)) names.add(name);
  // The last three are protected.
  for (const name of ['constructor', 'lab', 'check', 'driver', 'clients']) names.delete(name);
  return [...names].flatMap((name) => {
    const value: unknown = Reflect.get(object, name);
    if (typeof value === 'function') return value.prototype instanceof Error ? [] : name;
    return isRecord(value) && !isGroup ? methodsOf(value, true).map((method) => `${name}.${method}`) : [];
  });
}

/** @returns what is wrong with the way in which the call ends */
async function faultOf(root: object, path: string, args: readonly unknown[]): Promise<string | undefined> {
  try {
    const result = await invoke(root, path, args);
    // `runScenario` returns its errors.
    if (path !== 'runScenario' || !isRecord(result) || result.passed) return 'is accepted';
    throw new main.ScenarioFailure(String(result.failure));
  } catch (error) {
    if (!(error instanceof main.ScenarioFailure)) return `throws ${error}`;
    const saysWhatItExpects = /\b(?:must be|takes|needs|has no option)\b/.test(error.message);
    return saysWhatItExpects && !/TypeError|\[object |arguments of docker\[[1-9]/.test(error.message)
      ? undefined
      : `says ${error.message}`;
  }
}

/** @param open returns the object, and a function that describes the state of its swarm */
async function expectRefusals(table: signatures.Signatures, open: () => readonly [object, () => unknown]) {
  let [root, state] = open();
  expect(new Set(methodsOf(root))).toEqual(new Set(Object.keys(table)));
  const faults: string[] = [];
  for (const [path, parameters] of Object.entries(table))
    for (const args of wrongCalls(parameters)) {
      const before = state();
      const fault = await faultOf(root, path, args);
      const hasChanged = state() !== before;
      if (fault === undefined && !hasChanged) continue;
      const shown = args.map((each) => JSON.stringify(each)?.slice(0, 30) ?? typeof each);
      faults.push(`${path}(${shown.join(', ')}) ${fault ?? 'changes the swarm'}`);
      [root, state] = open();
    }
  expect(faults).toEqual([]);
}

const stateOf = (lab: main.Lab) => () => JSON.stringify([lab.seconds, lab.plan()]);

function deployed(): main.CreatedLab {
  const lab = main.createLab({ managers: 3, workers: 1 });
  lab.service.create('web', { image: 'nginx', publish: ['80:80'] });
  lab.untilConverged();
  return lab;
}

test('the lab object', async () => {
  const original = deployed();
  await expectRefusals(signatures.lab, () => {
    const lab = original.clone();
    return [lab, stateOf(lab)];
  });
});

test('the commands of a machine', async () => {
  const original = deployed();
  await expectRefusals(signatures.operator, () => {
    const lab = original.clone();
    return [lab.at('manager2'), stateOf(lab)];
  });
});

test('the objects that the lab returns', async () => {
  const lab = deployed();
  const nodes = ['a', 'b'].map((name) => ({ name, log: [1] }));
  await expectRefusals(signatures.raftHarness, () => [lab.raft(nodes), stateOf(lab)]);
  await expectRefusals(signatures.volume, () => [lab.volume('worker1', '/srv'), stateOf(lab)]);
});

test('a served swarm', async () => {
  const swarm = await serving.startSwarm({ managers: 1, workers: 1 });
  onTestFinished(async () => void (await swarm.close()));
  await expectRefusals(signatures.server, () => [swarm, () => swarm.digest]);
});

test('the predicate of holds', async () => {
  const { assert, assertEveryRequest } = testing.holds('has quorum');
  const somePlans = testing.plans({ cluster: signatures.cluster });
  await expectRefusals(signatures.predicate(somePlans), () => [{ assert, assertEveryRequest }, () => {}]);
  const predicate = testing.holds('has quorum');
  await expectRefusals({ predicate: [{}] }, () => [{ predicate }, () => {}]);
});

test.each([
  ['swarmlab', main],
  ['swarmlab/testing', testing],
  ['swarmlab/server', serving],
])('the exports of %s', async (entry, module) => {
  await expectRefusals(signatures.exported[entry] ?? {}, () => [module, () => {}]);
});
