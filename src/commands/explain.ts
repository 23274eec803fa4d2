// The `lab explain` and `lab why-not` commands.

import { ScenarioFailure } from '../base/failure.ts';
import { atLeast, between } from '../docker/command.ts';
import { explain } from '../explain/explain.ts';
import { explanationText } from '../explain/text.ts';
import type { LabCall, LabCommand } from './command.ts';

export const explainCommand: LabCommand = {
  name: 'explain',
  usage: 'SUBJECT...',
  short: 'Tell why something is as it is, back to the command, fault, timer or draw it comes from',
  long: `A subject is a task (web.3), a node, a service, leader, election, election 2, last, request (the last one that failed), or
\`placement web.3\`.

The rule at the end is told in full under docs/rules/: in a checkout of swarmlab, or in node_modules/swarmlab/ where it is installed.`,
  arity: atLeast(1),
  run: (call) => tellWhy(call, call.args.join(' ')),
};

export const whyNot: LabCommand = {
  name: 'why-not',
  usage: '[NODE] SUBJECT',
  short: 'Tell why a task, or a service, is not on a node, and what would have to change',
  long: 'The subject is a task (web.3), or a service. Without a node it tells of all of them: why it is where it is, or nowhere.',
  arity: between(1, 2),
  run: (call) => {
    const [first = '', subject] = call.args;
    if (subject !== undefined) tellWhy(call, `why-not ${call.session.machine(first)} for ${subject}`);
    else if (call.session.swarm.machines.some(({ name }) => name === first)) {
      throw new ScenarioFailure(`say what is not on ${first}: \`lab why-not ${first} web.1\``);
    } else tellWhy(call, `placement ${first}`);
  },
};

function tellWhy({ session, terminal }: LabCall, subject: string): void {
  terminal.out(`${explanationText(explain(session.swarm.world, subject))}\n`);
}
