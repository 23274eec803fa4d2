// Parses a "need" of `lab image` and `lab program`: a host that a container's program depends on.

import type { Need, NeededHost } from '../../simulation/model/images/needs.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import { ScenarioFailure } from '../base/failure.ts';

const defaultPort = 80;

/** `db:5432`, `optional cache`, `any of a b`, `majority of a b c`, or `2 of etcd`, which counts containers. */
export function parseNeed(text: string): Need {
  const [, kind, names] = /^(optional|any(?= of)|majority(?= of)|\d+(?= of))(?: of)? (.+)$/.exec(text) ?? [];
  if (kind === undefined || names === undefined) return neededHost(text);
  const [first = '', ...others] = names.trim().split(/[,\s]+/);
  if (kind === 'majority' && others.length === 0)
    throw new ScenarioFailure(
      `${JSON.stringify(text)}: for the replicas of one service, give their number, as in "2 of ${first}"`,
    );
  const atLeast = { optional: 0, any: 1, majority: majority(others.length + 1) }[kind] ?? Number(kind);
  return { ...neededHost(first), ...(others.length > 0 && { others: others.map(neededHost) }), atLeast };
}

function neededHost(text: string): NeededHost {
  const [, name, port = String(defaultPort)] = /^([\w.-]+)(?::(\d{1,5}))?$/.exec(text) ?? [];
  if (name !== undefined && Number(port) >= 1 && Number(port) <= 65_535) return { name, port: Number(port) };
  throw new ScenarioFailure(
    `a service that an image needs must be like db:5432, not ${JSON.stringify(text)}`,
  );
}
