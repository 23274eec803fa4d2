// Parses `--survive` into additional trials: `any 2 workers`, `any 1 zone`, `rack a`, `worker1 and worker2`,
// `isolate worker1`, `registry down`. Failing machines and leaders are chosen as in a tolerance search.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { countSets, setsOf } from '../../../lab/base/subsets.ts';
import { listOf } from '../../../lab/base/wording.ts';
import { groupsBy, type Layout, leadersOf, type Machine } from '../../../lab/setup/layout.ts';
import { candidatesAmong, leadersFor } from '../../search/cases/failure-sets.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import { named, type Trial } from './trials.ts';

/** More trials than this would take minutes, and are probably a mistake. */
const maxTrials = 100;

/** @throws ScenarioFailure if the line is invalid */
export function survivalTrials(line: string, layout: Layout): readonly Trial[] {
  const managers = leadersOf(layout);
  return trialsIn(line, layout.machines).flatMap((trial) =>
    (managers.length > 1 ? leadersFor(trial.touched, managers) : [layout.leader]).map((leader) =>
      leader === undefined || leader === layout.leader
        ? trial
        : { ...trial, ...named(msg('whileLeading', trial.message, leader)), leader },
    ),
  );
}

function trialsIn(line: string, all: readonly Machine[]): readonly Trial[] {
  const machines = all.map(({ name }) => name);
  const words = line.trim().split(/\s+/);
  const [first = '', second = '', third = ''] = words;
  if (first === 'any') return anyOf(Number(second), third, line, all);
  if ((first === 'isolate' || first === 'cut') && second !== '')
    return words.slice(1).map((name) => cut(checkMachine(name, line, machines)));
  if (first === 'registry' && second === 'down')
    return machines.map((machine) => lost([machine], msg('lostWithoutRegistry', machine), 'registry down; '));
  const listed = words.filter((word) => word !== 'and').map((word) => word.replace(/,$/, ''));
  if (listed.length > 0 && listed.every((name) => machines.includes(name)))
    return [lost(listed, msg('lost', list(listed), false))];
  const [label = '', value = second] = first.split('=');
  const labelled = (groupsBy(all, label).get(value) ?? []).map(({ name }) => name);
  if (labelled.length > 0 && labelled.length < machines.length)
    return [lost(labelled, msg('labelledLost', `${label}=${value}`))];
  throw new ScenarioFailure(
    `--survive ${JSON.stringify(line)}: the check knows no such failure, machine or label; try 'any 2 workers', 'isolate ${machines.at(-1)}', 'registry down', a machine, or a label that some machines have, as in 'rack a'`,
  );
}

function checkMachine(name: string, line: string, machines: readonly string[]): string {
  if (machines.includes(name)) return name;
  throw new ScenarioFailure(
    `--survive ${JSON.stringify(line)}: there is no machine ${name}; there are ${listOf(machines, 20)}`,
  );
}

/** @param kind `machines`, `managers`, `workers`, or a label such as `zones` */
function anyOf(count: number, kind: string, line: string, all: readonly Machine[]): readonly Trial[] {
  const machines = all.map(({ name }) => name);
  const pool = unitsOf(kind, all);
  if (!(Number.isInteger(count) && count >= 1 && count <= pool.length))
    throw new ScenarioFailure(
      `--survive ${JSON.stringify(line)} must be like 'any 2 workers' or 'any 1 zone', with no more than there are`,
    );
  const ways = countSets(pool.length, count);
  if (ways > maxTrials)
    throw new ScenarioFailure(
      `--survive ${JSON.stringify(line)}: this needs ${ways} trials, and the limit is ${maxTrials}: lower the number, or name the machines`,
    );
  return Array.from(setsOf(pool, count), (set) => {
    const touched = set.flatMap((unit) => unit.machines);
    if (touched.length === machines.length)
      throw new ScenarioFailure(`--survive ${JSON.stringify(line)} leaves no machine: lower the number`);
    return lost(touched, msg('lost', list(set.map(({ name }) => name)), count === 1));
  });
}

/** What fails as one: a machine, or all machines with one value of a label. */
function unitsOf(
  kind: string,
  all: readonly Machine[],
): readonly { readonly name: string; readonly machines: readonly string[] }[] {
  const singular = kind.replace(/s$/, '');
  const isRole = ['machine', 'manager', 'worker'].includes(singular);
  const label = groupsBy(all, kind).size > 0 ? kind : singular;
  const candidates = isRole
    ? candidatesAmong(all.filter(({ role }) => [role, 'machine'].includes(singular)))
    : candidatesAmong(all, label);
  return Array.from(candidates, ([name, machines]) => ({
    name: isRole ? name : `${label} ${name}`,
    machines,
  }));
}

function lost(touched: readonly string[], message: Message, before = ''): Trial {
  return {
    ...named(message),
    group: 'asked for',
    steps: [[{ faults: `${before}crash ${touched}` }]],
    touched,
  };
}

function cut(machine: string): Trial {
  return {
    ...named(msg('cutOff', machine)),
    group: 'asked for',
    steps: [[{ faults: `isolate ${machine}` }], [{ type: 'lab heal' }]],
    touched: [machine],
  };
}
