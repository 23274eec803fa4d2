// Generates docs/reference/commands.md from the help text of every `lab` command.

import type { LabCommand } from '../../../src/lab/commands/command.ts';
import { labCommands, labHelp } from '../../../src/lab/commands/lab.ts';

const head = `# The lab command

\`lab\` sets up the simulated machines, injects faults, advances time and inspects the results. It is available in
scripts (\`swarmlab run FILE.sh\`), in the shell (\`swarmlab shell\`), as \`POST /lab/command\` of \`swarmlab serve\`, and as
a separate \`lab\` executable that connects to that server. Use \`docker\` for everything else; see \`docker --help\`.

This page is generated from the command definitions by \`npm run docs\`.
`;

/** The content of docs/reference/commands.md. */
export function commandsPage(): string {
  return `${head}\n${labCommands.flatMap((command) => sections('lab', command)).join('\n')}`;
}

function sections(path: string, command: LabCommand): string[] {
  const own = `${path} ${command.name}`;
  const inner = (command.commands ?? []).flatMap((each) => sections(own, each));
  if (command.run === undefined) return inner;
  return [`## ${own}\n\n\`\`\`text\n${labHelp(own, command).trimEnd()}\n\`\`\`\n`, ...inner];
}
