// Parses `--survive` into additional trials: `any 2 workers`, `rack a`, `worker1 and worker2`, `cut worker1`,
// `registry down`.

import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../explain/explanation.ts';
import type { ClusterRequest } from '../lab/cluster.ts';
import type { Topology, Trial } from './trials.ts';

/** More trials than this would take minutes, and are probably a mistake. */
const maxTrials = 100;

/**
 * @param nodes the settings of the machines, by name
 * @throws ScenarioFailure if the line is invalid
 */
export function survivalTrials(
  line: string,
  { machines, managers }: Pick<Topology, 'machines' | 'managers'>,
  nodes: NonNullable<ClusterRequest['nodes']> = {},
): readonly Trial[] {
  const words = line.trim().split(/\s+/);
  const [first = '', second = '', third = ''] = words;
  if (first === 'any') return anyOf(Number(second), third, line, { machines, managers });
  if (first === 'cut') return words.slice(1).map((name) => cut(checkMachine(name, line, machines), machines));
  if (first === 'registry' && second === 'down')
    return machines.map((machine) =>
      lost([machine], `${machine} is lost while the registry is down`, machines, ['lab registry down']),
    );
  const named = words.filter((word) => word !== 'and').map((word) => word.replace(/,$/, ''));
  if (named.every((name) => machines.includes(name)))
    return [lost(named, `${listOf(named)} are lost`, machines)];
  const [label = '', value = second] = first.split('=');
  const labelled = machines.filter((name) => nodes[name]?.labels?.[label] === value);
  if (labelled.length > 0 && labelled.length < machines.length)
    return [lost(labelled, `all machines with ${label}=${value} are lost`, machines)];
  throw new ScenarioFailure(
    `--survive ${JSON.stringify(line)}: no machine or label has this name; try 'any 2 workers', 'cut ${machines.at(-1)}', 'registry down', a machine, or a label that some machines have, as in 'rack a'`,
  );
}

function checkMachine(name: string, line: string, machines: readonly string[]): string {
  if (machines.includes(name)) return name;
  throw new ScenarioFailure(
    `--survive ${JSON.stringify(line)}: there is no machine ${name}; there are ${listOf(machines, 20)}`,
  );
}

function anyOf(
  count: number,
  kind: string,
  line: string,
  { machines, managers }: Pick<Topology, 'machines' | 'managers'>,
): readonly Trial[] {
  const [, role = ''] = /^(manager|worker|machine)s?$/.exec(kind) ?? [];
  const pool = machines.filter(
    (name) => role === 'machine' || managers.includes(name) === (role === 'manager'),
  );
  if (role === '' || !(count >= 1 && count < machines.length && count <= pool.length))
    throw new ScenarioFailure(
      `--survive ${JSON.stringify(line)} must be like 'any 2 workers', with fewer machines than there are`,
    );
  let ways = 1;
  for (let i = 0; i < count; i++) ways = (ways * (pool.length - i)) / (i + 1);
  if (ways > maxTrials)
    throw new ScenarioFailure(
      `--survive ${JSON.stringify(line)}: this needs ${ways} trials, and the limit is ${maxTrials}: lower the number, or name the machines`,
    );
  return combinations(pool, count).map((group) =>
    lost(group, `${listOf(group)} ${group.length === 1 ? 'is' : 'are'} lost`, machines),
  );
}

function combinations(pool: readonly string[], count: number): readonly (readonly string[])[] {
  if (count === 0) return [[]];
  return pool.flatMap((first, i) =>
    combinations(pool.slice(i + 1), count - 1).map((others) => [first, ...others]),
  );
}

/** Commands run on a machine that the trial does not affect. */
function terminalFor(touched: readonly string[], machines: readonly string[]): { readonly on?: string } {
  const on = machines.find((name) => !touched.includes(name));
  return on === undefined ? {} : { on };
}

function lost(
  touched: readonly string[],
  name: string,
  machines: readonly string[],
  before: readonly string[] = [],
): Trial {
  const lines = [...before, `lab crash ${touched.join(' ')}`];
  const on = terminalFor(touched, machines);
  return { name, group: 'asked for', steps: [lines.map((type) => ({ ...on, type }))], touched };
}

function cut(machine: string, machines: readonly string[]): Trial {
  const on = terminalFor([machine], machines);
  return {
    name: `${machine} is cut off from the others, and comes back`,
    group: 'asked for',
    steps: [[{ ...on, type: `lab isolate ${machine}` }], [{ ...on, type: 'lab heal' }]],
    touched: [machine],
  };
}
