// `lab say`: the narration of a script.

import { atLeast } from '../../simulation/docker/command-line/command.ts';
import type { LabCommand } from './command.ts';

export const say = {
  name: 'say',
  usage: 'TEXT...',
  short: 'Print a line of narration, and start a chapter',
  arity: atLeast(1),
  run({ args, session, terminal }) {
    session.say(args.join(' '));
    terminal.out(`${args.join(' ')}\n`);
  },
} as const satisfies LabCommand;
