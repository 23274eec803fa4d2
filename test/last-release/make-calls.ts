// `make-calls.ts BUILD FILE`: makes every generated call of the public API with one build, each on a new object. Writes
// how the calls have ended to FILE, as JSON.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Lab } from 'swarmlab';
import type { ServedSwarm } from 'swarmlab/server';
import { isRecord } from '../../src/simulation/model/is-record.ts';
import { argumentsFor, durable, env } from '../apps/library/raft-signatures.ts';
import * as signatures from '../lab/api/signatures.ts';
import { invoke } from '../lab/api/wrong-calls.ts';
import { writeFiles } from './comparison.ts';
import { argumentOf, callsOf, Fixture } from './unusual-calls.ts';

export interface CallOutcome {
  /** Such as `lab.service.scale`. */
  readonly name: string;
  readonly args: string;
  /** The first line of the error, if the call has failed. */
  readonly error?: string;
}

interface Subject {
  readonly table: signatures.Signatures;
  readonly open: () => object | Promise<object>;
}

const [build = '', file = ''] = process.argv.slice(2);
const load = (entry: string) => import(pathToFileURL(join(build, 'dist', entry)).href);
const main: typeof import('swarmlab') = await load('index.js');
const testing: typeof import('swarmlab/testing') = await load('testing.js');
const serving: typeof import('swarmlab/server') = await load('server.js');
const raft: typeof import('../../src/apps/library/raft.ts') = await load('raft/index.js');

const { cluster } = signatures;
const either = (...values: readonly unknown[]) => new signatures.Either(values);
writeFiles('.', {
  'shop.yml': 'services: { a: { image: nginx } }',
  'web.sh': 'lab cluster --managers 1 --workers 1',
});

// It has the things that the valid arguments name.
const original = main.createLab({ managers: 3, workers: 1 });
original.service.create('web', { image: 'nginx', publish: ['80:80'], constraints: ['node.role==worker'] });
original.service.update('web', { image: 'nginx:1' });
original.stack.deploy('old', 'shop.yml');
original.network.create('old');
original.secret.create('old', 'content');
for (const name of ['old', 'name']) original.config.create(name, 'content');
original.untilConverged();
const token = original.swarm.joinToken('worker');

function outsider(): object {
  const worker = original.clone().at('worker1');
  worker.swarm.leave();
  return worker;
}

function script(lab: Lab): void {
  lab.service.create('web', { image: 'nginx', mode: 'global' });
  lab.untilConverged();
}

const scenario = { title: 'Global', cluster, script };
const running = 'eventually web.running >= 1';
const report = await testing.tolerance(scenario, {
  upTo: 1,
  seeds: [1],
  spare: ['manager1'],
  properties: [running],
});
// `assertEveryRequest` needs a request, and makes it fail.
const client = (swarm: ServedSwarm) =>
  fetch(`${swarm.host().replace('tcp', 'http')}/services`).catch(() => {});
const plans = new Fixture('plans', () => testing.plans({ cluster, setup: script, client }));

const realSwarm = new URL('../stored/0.8.0/swarm.json', import.meta.url);

const newNode = () => raft.restart<string, string>(durable, env);
const node = newNode();
const raftFixtures = new Map<unknown, Fixture>([
  [node, new Fixture('node', newNode)],
  [node.log, new Fixture('log', () => newNode().log)],
]);

const subjects: Readonly<Record<string, Subject>> = {
  lab: { table: signatures.lab, open: () => original.clone() },
  "lab.at('worker1')": {
    table: { kill: ['web.1'], 'swarm.leave': [{}] },
    open: () => original.clone().at('worker1'),
  },
  outsider: {
    table: { 'swarm.init': [{}], 'swarm.join': ['manager1', new Fixture('token', () => token)] },
    open: outsider,
  },
  'lab.raft()': {
    table: signatures.raftHarness,
    open: () => original.clone().raft(['a', 'b'].map((name) => ({ name, log: [1] }))),
  },
  'lab.volume()': { table: signatures.volume, open: () => original.clone().volume('worker1', '/srv') },
  'startSwarm()': { table: signatures.server, open: () => serving.startSwarm(cluster) },
  'holds()': { table: signatures.predicate(plans), open: () => testing.holds(running) },
  swarmlab: {
    table: {
      ...signatures.exported.swarmlab,
      readRealSwarm: [new Fixture('inspected', () => readFileSync(realSwarm, 'utf8'))],
      explanationText: [new Fixture('explanation', () => original.explain('web'))],
    },
    open: () => main,
  },
  testing: {
    table: {
      ...signatures.exported['swarmlab/testing'],
      toleranceText: [new Fixture('report', () => report), either({ verbose: true }, undefined)],
      modelOf: [new Fixture('lab', () => original)],
    },
    open: () => testing,
  },
  server: { table: { ...signatures.exported['swarmlab/server'] }, open: () => serving },
  raft: {
    table: Object.fromEntries(
      Object.entries(argumentsFor(node)).map(([name, args]) => [
        name,
        args.map((each) => raftFixtures.get(each) ?? each),
      ]),
    ),
    open: () => raft,
  },
};

async function closeIfServed(value: unknown): Promise<void> {
  if (isRecord(value) && typeof value.close === 'function') await value.close();
}

async function errorOf(root: object, path: string, args: readonly unknown[]): Promise<string | undefined> {
  try {
    const result = await invoke(root, path, args);
    await closeIfServed(result);
    // `runScenario` returns its errors.
    return path === 'runScenario' && isRecord(result) && !result.passed ? String(result.failure) : undefined;
  } catch (error) {
    return String(error);
  }
}

// A function that takes a wrong argument may write to it, so the texts of all calls are made before the first call.
const calls = Object.entries(subjects).flatMap(([owner, { table, open }]) =>
  Object.entries(table).flatMap(([path, parameters]) =>
    [...callsOf(parameters)].map(([text, args]) => ({ owner, open, path, text, args })),
  ),
);
const outcomes: CallOutcome[] = [];
for (const { owner, open, path, text, args } of calls) {
  const root = await open();
  const error = (await errorOf(root, path, args.map(argumentOf)))?.split('\n')[0];
  await closeIfServed(root);
  outcomes.push({ name: `${owner}.${path}`, args: text, ...(error !== undefined && { error }) });
}
writeFileSync(file, JSON.stringify(outcomes));
