// Generates docs/reference/commands.md from the help text of every `lab` command.

import type { LabCommand } from '../../../src/lab/commands/command.ts';
import { labCommands, labHelp } from '../../../src/lab/commands/lab.ts';
import { conditionHelp } from '../../../src/lab/properties/conditions/parse.ts';

const head = `# The lab command

\`lab\` sets up the simulated machines, injects faults, advances time and inspects the results. It works in
[scripts](../guides/scripts.md), the [shell](../guides/shell.md), the playground and the [server](../guides/test-double.md#the-server).
This page has the \`--help\` of each of its commands.
`;

/** The content of docs/reference/commands.md. */
export function commandsPage(): string {
  return `${head}\n${labCommands.flatMap((command) => sections('lab', command)).join('\n')}`;
}

function sections(path: string, command: LabCommand): string[] {
  const own = `${path} ${command.name}`;
  const inner = (command.commands ?? []).flatMap((each) => sections(own, each));
  if (command.run === undefined) return inner;
  const usage = command.usage === '' ? '' : `\`${own} ${command.usage}\`: `;
  const details = command.long?.replace(conditionHelp, 'See the [conditions](properties.md#conditions).');
  const [, options] = labHelp(own, command).trimEnd().split('\nOptions:\n');
  const parts = [
    `## ${own}`,
    `${usage}${command.short}.`,
    ...(details?.split('\n\n') ?? []).map((text) => (/^ /m.test(text) ? preformatted(text) : text)),
    ...(options === undefined ? [] : [preformatted(options)]),
  ];
  return [`${parts.join('\n\n')}\n`, ...inner];
}

function preformatted(text: string): string {
  return `\`\`\`text\n${text}\n\`\`\``;
}
