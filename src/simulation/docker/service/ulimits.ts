// `--ulimit`: `nofile=1024:2048`.

import type { Ulimit } from '../../engine/api.ts';
import { ParseFailure } from '../../model/failure.ts';
import { compareText } from '../output/format.ts';
import { parseInt64 } from './numbers.ts';

const names: readonly string[] = [
  'core',
  'cpu',
  'data',
  'fsize',
  'locks',
  'memlock',
  'msgqueue',
  'nice',
  'nofile',
  'nproc',
  'rss',
  'rtprio',
  'rttime',
  'sigpending',
  'stack',
];

const unlimited = -1;

/**
 * The hard limit defaults to the soft limit, and -1 means unlimited.
 * @throws ParseFailure with docker's message
 */
export function parseUlimit(text: string): Ulimit {
  const at = text.indexOf('=');
  if (at < 0) throw new ParseFailure(`invalid ulimit argument: ${text}`);
  const name = text.slice(0, at);
  if (!names.includes(name)) throw new ParseFailure(`invalid ulimit type: ${name}`);
  const values = text.slice(at + 1);
  const [first = '', second, ...more] = values.split(':');
  if (more.length > 0) {
    throw new ParseFailure(
      `too many limit value arguments - ${values}, can only have up to two, \`soft[:hard]\``,
    );
  }
  const soft = parseInt64(first);
  const hard = second === undefined ? soft : parseInt64(second);
  if (hard !== unlimited && soft === unlimited) throw softExceedsHard(`soft: -1 (unlimited), hard: ${hard}`);
  if (hard !== unlimited && soft > hard) throw softExceedsHard(`${soft} > ${hard}`);
  return { Name: name, Hard: hard, Soft: soft };
}

/** Sorts by name. For a duplicate name, the last ulimit wins. */
export function sortUlimits(ulimits: readonly Ulimit[]): readonly Ulimit[] {
  const byName = new Map(ulimits.map((ulimit) => [ulimit.Name, ulimit]));
  return [...byName.values()].sort((a, b) => compareText(a.Name, b.Name));
}

function softExceedsHard(detail: string): ParseFailure {
  return new ParseFailure(`ulimit soft limit must be less than or equal to hard limit: ${detail}`);
}
