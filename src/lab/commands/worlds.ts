// Commands that export, save, fork and load worlds.

import { atMost, exactly } from '../../simulation/docker/command-line/command.ts';
import { bool } from '../../simulation/docker/command-line/flag.ts';
import { fork, loadWorld } from '../operations/worlds.ts';
import { textFor } from '../session/export/plan-file.ts';
import { scriptText } from '../session/export/script-text.ts';
import { planText } from '../session/plan/read.ts';
import { argument, type LabCommand } from './command.ts';
import { readFrom, withFileErrors } from './files.ts';

export const worlds = [
  {
    name: 'plan',
    usage: '[FILE]',
    short: "Print this world's commands as a plan, or write the plan to a file",
    long: '`swarmlab run FILE` replays the plan. If FILE ends in .sh, a script is written instead.',
    arity: atMost(1),
    flags: [{ name: 'script', kind: bool, usage: 'Print a script instead of a plan' }],
    run: ({ args: [path], flags, session: { plan }, terminal }) => {
      if (path === undefined) terminal.out(flags.on('script') ? scriptText(plan) : planText(plan));
      else withFileErrors(() => terminal.writeFile(path, textFor(path, plan), 'plan'));
    },
  },
  {
    name: 'save',
    usage: 'FILE',
    short: 'Save the whole world to a file',
    arity: exactly(1),
    run: (call) => {
      const path = argument(call, 0);
      withFileErrors(() => call.terminal.writeFile(path, call.session.save(), 'session'));
    },
  },
  {
    name: 'load-world',
    usage: 'FILE | NAME',
    short: 'Load a world from a file, or a copy made by `lab fork`',
    long: 'The world continues exactly where it was saved. Running commands are cancelled.',
    arity: exactly(1),
    run: (call) => loadWorld(call.session, argument(call, 0), (path) => readFrom(path, call.terminal)),
  },
  {
    name: 'fork',
    usage: 'NAME',
    short: 'Keep a copy of the world in memory, to restore with `lab load-world NAME`',
    arity: exactly(1),
    run: (call) => fork(call.session, argument(call, 0)),
  },
] as const satisfies readonly LabCommand[];
