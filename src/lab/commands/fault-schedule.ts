// `lab faults`: how a workload takes part in the fault schedule of a campaign.

import { noArguments } from '../../simulation/docker/command-line/command.ts';
import { outlast } from '../operations/wait.ts';
import type { LabCommand } from './command.ts';

export const faultSchedule = {
  name: 'faults',
  usage: '',
  short: 'Control when the faults of a test begin and how long they last',
  commands: [
    {
      name: 'begin',
      usage: '',
      short: 'Start the fault schedule while the script continues',
      long: `Without this command, the faults of \`swarmlab campaign\` and \`swarmlab run --faults\` begin when the script ends.
In a run without a fault schedule, it does nothing.`,
      arity: noArguments,
      run: ({ session }) => session.faults.begin(),
    },
    {
      name: 'outlast',
      usage: '',
      short: 'Wait for longer than any property allows an outage to last',
      long: 'It waits 30s longer than the largest `within` of the `always` and `never` properties, and at least 1m.',
      arity: noArguments,
      run: ({ session, terminal }) => outlast(session, terminal),
    },
  ],
} as const satisfies LabCommand;
