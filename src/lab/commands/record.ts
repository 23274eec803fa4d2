// `lab record`: records a named number that the script has computed, such as the duration of a deployment.

import { exactly } from '../../simulation/docker/command-line/command.ts';
import { failureWith } from '../base/failure.ts';
import { record } from '../operations/record.ts';
import type { LabCommand } from './command.ts';

const decimal = /^[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?$/i;

export const recordCommand = {
  name: 'record',
  usage: 'NAME NUMBER',
  short: 'Record a figure of your own, such as the seconds that a deployment took',
  long: '`swarmlab run` prints it at its end, and `--vary` and `--csv` give it a column. If a name is recorded again, the last number counts.',
  arity: exactly(2),
  // A negative number must not be parsed as a flag.
  takesText: true,
  run: ({ args: [name = '', value = ''], session }) => {
    if (!decimal.test(value.trim()))
      throw failureWith(
        { kind: 'invalid value', value, expected: { example: '12' } },
        `the value of ${name} must be a number without a unit, such as 12 or -0.5, not ${JSON.stringify(value)}`,
      );
    record(session, name, Number(value));
  },
} as const satisfies LabCommand;
