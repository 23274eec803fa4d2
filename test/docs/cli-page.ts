// Generates docs/reference/cli.md from the help of the built command.

import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { cli } from '../support/built.ts';

const head = `# The swarmlab command

[Which tool?](../getting-started/which-tool.md) helps to choose a command. This page has the \`--help\` of each, and for \`run\` its \`--help-all\`.

The exit code is 0 if everything passed, 1 if something failed or was not tested, and 2 if the command line is invalid. A
[script](../guides/scripts.md#exit-code) and the [shell](../guides/shell.md) exit with their own code. Output is coloured only on a
terminal, and only if \`NO_COLOR\` is not set.
`;

export function cliPage(): string {
  return [head, ...sections([])].join('\n');
}

function sections(words: readonly string[]): string[] {
  const flag = words[0] === 'run' ? '--help-all' : '--help';
  const help = execFileSync(process.execPath, [cli, ...words, flag], { encoding: 'utf8' });
  const listed = help.slice(help.indexOf('\nOptions:\n'));
  const commands = [...listed.matchAll(/^ {2}(?!help )([a-z][a-z-]*)/gm)].map(([, name = '']) => name);
  return [
    `## ${['swarmlab', ...words].join(' ')}\n\n\`\`\`text\n${help.trimEnd()}\n\`\`\`\n`,
    ...commands.flatMap((name) => sections([...words, name])),
  ];
}
