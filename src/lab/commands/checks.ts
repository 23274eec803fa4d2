// `lab expect`, `lab property` and `lab verdicts`: the commands that give a run its verdict.

import { atLeast, noArguments } from '../../simulation/docker/command-line/command.ts';
import { bool, string } from '../../simulation/docker/command-line/flag.ts';
import { endProperty, expectCondition, giveVerdicts, stateProperty } from '../operations/conditions.ts';
import { conditionHelp } from '../properties/conditions/parse.ts';
import type { LabCommand } from './command.ts';

export const expect = {
  name: 'expect',
  usage: 'CONDITION',
  short: 'Fail unless a condition is true now',
  long: `It takes no virtual time, except that \`responds\` waits for one request through each machine, and \`success\` for its window.
A failure fails the run, unless the script tests the exit status.
For other checks use bash: test "$(docker service ls -q | wc -l)" = 3.

${conditionHelp}`,
  arity: atLeast(1),
  flags: [
    { name: 'not', kind: bool, usage: 'Fail if the condition is true' },
    {
      name: 'message',
      kind: string,
      usage: 'Describe the assertion in the story with this text',
    },
  ],
  *run({ args, flags, session, terminal }) {
    const expectation = { isNegated: flags.on('not'), description: flags.text('message') };
    const description = yield* expectCondition(session, args, expectation, terminal);
    // Inside `lab wait until`, it is only the condition of the wait.
    if (terminal.rejectWrite === undefined) session.addStoryLine('kept', '', description);
  },
} as const satisfies LabCommand;

export const property = {
  name: 'property',
  usage: "'[always | never | eventually | sometimes] CONDITION [within DURATION]'",
  short: 'State a property; the run fails unless it holds',
  long: `An \`always\` property is enforced from the first time it is true. It may then be false for up to DURATION at a time.
A \`never\` property is enforced at once. Its condition may be true for up to DURATION at a time.
An \`eventually\` property is evaluated after the last command: all faults are repaired, and it must become true within DURATION and stay true.
A \`sometimes\` property must be true at least once; in a campaign, in at least one run.

${conditionHelp}`,
  arity: atLeast(1),
  flags: [
    {
      name: 'persistent',
      kind: bool,
      usage: 'Keep the property when lab cluster, lab seed or lab load-world replaces the world',
    },
    {
      name: 'end',
      kind: bool,
      usage:
        'Stop monitoring this property, or with `all` every one but `eventually`; waits for an outage to end',
    },
  ],
  *run({ args, flags, session, terminal }) {
    if (flags.on('end')) yield* endProperty(session, args, terminal);
    else stateProperty(session, args, flags.on('persistent'));
  },
} as const satisfies LabCommand;

export const verdicts = {
  name: 'verdicts',
  usage: '',
  short: 'Give all properties their verdicts, as the end of a run does',
  long: 'It waits until the last command has taken effect. For `eventually` properties, it then repairs all faults.',
  arity: noArguments,
  flags: [{ name: 'no-repair', kind: bool, usage: 'Leave the faults in force' }],
  *run({ flags, session, terminal }) {
    for (const text of yield* giveVerdicts(session, flags.on('no-repair'), terminal))
      terminal.out(`${text}: held\n`);
  },
} as const satisfies LabCommand;
