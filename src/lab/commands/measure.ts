// `lab measure` and `lab outages`: record the outages of a condition, and print them.

import { atLeast } from '../../simulation/docker/command-line/command.ts';
import { bool } from '../../simulation/docker/command-line/flag.ts';
import { alignColumns, listStyle } from '../../simulation/docker/output/table.ts';
import { second } from '../../simulation/model/duration.ts';
import { distinctBy } from '../base/groups.ts';
import { formatTime } from '../base/time.ts';
import { requestCountsText } from '../observe/outages/recorder.ts';
import { findMeters, measure } from '../operations/measure.ts';
import type { Meter } from '../properties/meter.ts';
import type { LabCommand } from './command.ts';

export const measureCommand = {
  name: 'measure',
  usage: 'CONDITION',
  short: 'Record the outages of a condition, without a limit',
  long: '`lab outages` prints them, and so does `swarmlab run` at its end. `lab expect --help` lists the conditions.',
  arity: atLeast(1),
  run: ({ args, session }) => {
    measure(session, args);
  },
} as const satisfies LabCommand;

export const outages = {
  name: 'outages',
  usage: '[CONDITION]',
  short: 'List the outages that `lab measure` has recorded',
  long: 'An outage that is not over counts with its length so far. Without CONDITION, the flags read the latest measurement.',
  flags: [
    { name: 'longest', kind: bool, usage: 'Print only the longest, in seconds, rounded up' },
    { name: 'total', kind: bool, usage: 'Print only their sum, in seconds, rounded up' },
  ],
  run: ({ args, flags, session, terminal }) => {
    const meters = findMeters(session, args);
    const values = (['longest', 'total'] as const).filter((name) => flags.on(name));
    const chosen = args.length > 0 || values.length > 0 ? meters.slice(-1) : distinct(meters);
    const measurements = chosen.map((meter) => meter.read());
    if (values.length > 0) {
      const seconds = measurements.flatMap((each) => values.map((name) => Math.ceil(each[name])));
      terminal.out(`${seconds.join(' ')}\n`);
      return;
    }
    const rows = measurements.flatMap(({ condition, outages }) =>
      outages.map(
        ({ start, seconds, isOver, requests }) =>
          `${formatTime(Math.round(start * second))}\t${seconds.toFixed(3)}\t${isOver ? 'yes' : 'no'}\t${condition}${requests ? `\t${requestCountsText(requests)}` : ''}\n`,
      ),
    );
    terminal.out(alignColumns(`START\tSECONDS\tOVER\tCONDITION\n${rows.join('')}`, listStyle));
  },
} as const satisfies LabCommand;

/** Keeps the first meter of each condition. It continues in each new world, so it has the outages of later meters. */
function distinct(meters: readonly Meter[]): readonly Meter[] {
  return distinctBy(meters, ({ stated }) => stated.property.text);
}
