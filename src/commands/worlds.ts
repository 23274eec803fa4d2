// Worlds that are kept: saved to a file, read again, or put aside under a name to come back to.

import { atMost, exactly } from '../docker/command.ts';
import { bool } from '../docker/flag.ts';
import { textFor } from '../session/export/plan-file.ts';
import { scriptText } from '../session/export/script-text.ts';
import { planText } from '../session/plan/read.ts';
import { argument, type LabCommand } from './command.ts';
import { fileDo, readFrom } from './files.ts';

export const worlds: readonly LabCommand[] = [
  {
    name: 'plan',
    usage: '[FILE]',
    short: 'Print what was typed in this world as a plan, or write it to a file',
    long: '`swarmlab run FILE` does the same again. A file whose name ends in .sh gets a script.',
    arity: atMost(1),
    flags: [{ name: 'script', kind: bool, usage: 'Print it as a script' }],
    run: ({ args: [path], flags, session: { plan }, terminal }) => {
      if (path === undefined) terminal.out(flags.on('script') ? scriptText(plan) : planText(plan));
      else fileDo(() => terminal.writeFile(path, textFor(path, plan)));
    },
  },
  {
    name: 'save',
    usage: 'FILE',
    short: 'Write the whole world to a file',
    arity: exactly(1),
    run: (call) => {
      const path = argument(call, 0);
      fileDo(() => call.terminal.writeFile(path, call.session.save()));
    },
  },
  {
    name: 'load-world',
    usage: 'FILE | NAME',
    short: 'Go on in a world that was saved to a file, or put aside by `lab fork`',
    long: 'It goes on as if it had never been left. Commands that still wait in the world of now end.',
    arity: exactly(1),
    run: (call) => {
      const name = argument(call, 0);
      call.session.load(call.session.forks.get(name) ?? readFrom(name, call.terminal));
    },
  },
  {
    name: 'fork',
    usage: 'NAME',
    short: 'Put a copy of the world aside, to come back to with `lab load-world NAME`',
    arity: exactly(1),
    run: (call) => {
      call.session.forks.set(argument(call, 0), call.session.save());
    },
  },
];
