// What an operator asks a stack to survive, besides what is always tried: `any 2 workers`, `rack a`, `worker1 and worker2`, `cut worker1`, `registry down`.

import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../explain/explanation.ts';
import type { ClusterRequest } from '../lab/cluster.ts';
import type { Scene, Try } from './trials.ts';

/** More tries than these are surely a mistake, and take minutes. */
const most = 100;

/** @param nodes what is known of the machines, by name @throws ScenarioFailure for what cannot be understood */
export function asked(
  line: string,
  { machines, managers }: Pick<Scene, 'machines' | 'managers'>,
  nodes: NonNullable<ClusterRequest['nodes']> = {},
): readonly Try[] {
  const words = line.trim().split(/\s+/);
  const [first = '', second = '', third = ''] = words;
  if (first === 'any') return anyOf(Number(second), third, line, { machines, managers });
  if (first === 'cut') return words.slice(1).map((name) => cut(known(name, line, machines), machines));
  if (first === 'registry' && second === 'down')
    return machines.map((machine) =>
      lost([machine], `${machine} is lost while the registry is down`, machines, ['lab registry down']),
    );
  const named = words.filter((word) => word !== 'and').map((word) => word.replace(/,$/, ''));
  if (named.every((name) => machines.includes(name)))
    return [lost(named, `${listOf(named)} are lost`, machines)];
  const [label = '', value = second] = first.split('=');
  const there = machines.filter((name) => nodes[name]?.labels?.[label] === value);
  if (there.length > 0 && there.length < machines.length)
    return [lost(there, `all machines with ${label}=${value} are lost`, machines)];
  throw new ScenarioFailure(
    `--survive ${JSON.stringify(line)}: no machine and no label is called so; try 'any 2 workers', 'cut ${machines.at(-1)}', 'registry down', a machine, or a label that some machines have, as in 'rack a'`,
  );
}

function known(name: string, line: string, machines: readonly string[]): string {
  if (machines.includes(name)) return name;
  throw new ScenarioFailure(
    `--survive ${JSON.stringify(line)}: there is no machine ${name}; there are ${listOf(machines, 20)}`,
  );
}

function anyOf(
  count: number,
  kind: string,
  line: string,
  { machines, managers }: Pick<Scene, 'machines' | 'managers'>,
): readonly Try[] {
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
  if (ways > most)
    throw new ScenarioFailure(
      `--survive ${JSON.stringify(line)}: there are ${ways} ways to lose so many; ${most} are tried at most`,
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

/** Somebody types at a machine that nothing happens to. */
function typist(touched: readonly string[], machines: readonly string[]): { readonly on?: string } {
  const on = machines.find((name) => !touched.includes(name));
  return on === undefined ? {} : { on };
}

function lost(
  touched: readonly string[],
  name: string,
  machines: readonly string[],
  before: readonly string[] = [],
): Try {
  const lines = [...before, `lab crash ${touched.join(' ')}`];
  const on = typist(touched, machines);
  return { name, group: 'asked for', steps: [lines.map((type) => ({ ...on, type }))], touched };
}

function cut(machine: string, machines: readonly string[]): Try {
  const on = typist([machine], machines);
  return {
    name: `${machine} is cut off from the others, and comes back`,
    group: 'asked for',
    steps: [[{ ...on, type: `lab isolate ${machine}` }], [{ ...on, type: 'lab heal' }]],
    touched: [machine],
  };
}
