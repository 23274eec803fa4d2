// The operands and the report of `dd`.

import { ToolFailure, unsupported } from './failure.ts';
import { parseSize } from './options.ts';

/** The parsed operands of `dd`. The simulation assumes that every read returns a full block. */
export interface Copy {
  /** The input and output files. Undefined for standard input or output. */
  readonly from: string | undefined;
  readonly to: string | undefined;
  /** `block`, `skip` and `count` are in bytes. */
  readonly block: number;
  readonly skip: number;
  readonly count: number;
  readonly appends: boolean;
  /** Whether `dd` exits only when its output has reached the disk. */
  readonly syncs: boolean;
  readonly status: string | undefined;
}

const syncFlags = 'conv=fsync conv=fdatasync oflag=sync oflag=dsync'.split(' ');
const appendFlags = ['oflag=append', 'conv=notrunc'];
const otherFlags =
  'iflag=fullblock iflag=direct oflag=direct status=none status=noxfer status=progress'.split(' ');

export function parseCopy(operands: readonly string[]): Copy {
  const values = new Map<string, string>();
  const flags: string[] = [];
  for (const operand of operands) {
    const [, name, value = ''] = /^(\w+)=(.*)$/s.exec(operand) ?? [];
    if (name === undefined) throw new ToolFailure(`unrecognized operand '${operand}'`);
    values.set(name, value);
    if (!/^(?:if|of|bs|count|skip)$/.test(name))
      flags.push(...value.split(',').map((flag) => `${name}=${flag}`));
  }
  // `dd` appends only with both flags. Either flag alone is rejected as unsupported.
  const appends = appendFlags.every((flag) => flags.includes(flag));
  const known = [...syncFlags, ...otherFlags, ...(appends ? appendFlags : [])];
  const unknown = flags.find((flag) => !known.includes(flag));
  if (unknown !== undefined) throw unsupported(`operand '${unknown}'`);
  const block = parseSize(values.get('bs') ?? '512', 'bytes');
  if (block === 0) throw new ToolFailure("invalid number of bytes: '0'");
  const blocks = (text: string): number => block * parseSize(text, 'blocks');
  const count = values.get('count');
  return {
    from: values.get('if'),
    to: values.get('of'),
    block,
    skip: blocks(values.get('skip') ?? '0'),
    count: count === undefined ? Number.POSITIVE_INFINITY : blocks(count),
    appends,
    syncs: flags.some((flag) => syncFlags.includes(flag)),
    status: values.get('status'),
  };
}

export function recordsText({ block }: Copy, bytes: number): string {
  const records = `${Math.floor(bytes / block)}+${Number(bytes % block > 0)} records`;
  return `${records} in\n${records} out\n`;
}
