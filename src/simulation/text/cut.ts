// `cut`.

import { ToolFailure } from './failure.ts';
import type { Options } from './options.ts';
import { fromBytes, toBytes } from './text.ts';

/** Reads a list such as `1,3-5,7-`. @returns the ranges, sorted and without overlaps */
function parseRanges(list: string): readonly (readonly [from: number, to: number])[] {
  const ranges = list.split(/[, \t]/).map((text): [number, number] => {
    if (!/^(?:\d+-?\d*|-\d+)$/.test(text)) throw new ToolFailure(`invalid list '${list}'`);
    const [from = '', to = from] = text.split('-');
    const range: [number, number] = [Number(from || 1), Number(to || Number.POSITIVE_INFINITY)];
    if (range[0] === 0) throw new ToolFailure('fields and positions are numbered from 1');
    if (range[0] > range[1]) throw new ToolFailure('invalid decreasing range');
    return range;
  });
  const merged: [number, number][] = [];
  for (const range of ranges.sort((a, b) => a[0] - b[0])) {
    const last = merged.at(-1);
    if (last !== undefined && range[0] <= last[1]) last[1] = Math.max(last[1], range[1]);
    else merged.push(range);
  }
  return merged;
}

export interface Cutter {
  readonly delimiter: string;
  /** What ends a line. */
  readonly terminator: string;
  /** The output for a line. */
  readonly cut: (line: string, isDelimited?: boolean) => string;
}

/** @param options `b` also stands for `-c` */
export function cutterOf(options: Options): Cutter {
  const [list, ...others] = [...options.values('b'), ...options.values('f')];
  if (list === undefined) throw new ToolFailure('you must specify a list of bytes, characters, or fields');
  if (others.length > 0) throw new ToolFailure('only one list may be specified');
  if (options.has('b') && options.has('d', 's')) throw new ToolFailure('-d and -s apply only to fields');
  const delimiter = (options.value('d') ?? '\t') || '\0';
  if (toBytes(delimiter).length > 1) throw new ToolFailure('the delimiter must be a single character');
  const listed = parseRanges(list);
  const gaps = [0, ...listed.map(([, to]) => to)].map(
    (end, i) => [end + 1, (listed[i]?.[0] ?? Number.POSITIVE_INFINITY) - 1] as const,
  );
  const ranges = options.has('complement') ? gaps : listed;
  const glue = options.value('output-delimiter');
  const terminator = options.has('z') ? '\0' : '\n';
  const select = (line: string, isDelimited: boolean): string | undefined => {
    if (options.has('b')) {
      const parts = ranges.map(([from, to]) => toBytes(line).slice(from - 1, to));
      return fromBytes(parts.filter((part) => part !== '').join(toBytes(glue ?? '')));
    }
    if (!isDelimited) return options.has('s') ? undefined : line;
    const fields = line.split(delimiter);
    return ranges.flatMap(([from, to]) => fields.slice(from - 1, to)).join(glue ?? delimiter);
  };
  const cut = (line: string, isDelimited = line.includes(delimiter)): string => {
    const selected = select(line, isDelimited);
    return selected === undefined ? '' : selected + terminator;
  };
  return { delimiter, terminator, cut };
}
