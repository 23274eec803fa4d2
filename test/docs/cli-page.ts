// Generates docs/reference/cli.md from the help of the built command.

import { execFileSync } from 'node:child_process';
import process from 'node:process';
import { cli } from '../support/built.ts';

const head = `# The swarmlab command

[Which tool?](../getting-started/which-tool.md) helps to choose a command. This page has the \`--help\` of each, and for \`run\` its \`--help-all\`.

The exit code is 0 if everything passed, 1 if something failed or was not tested, and 2 if the command line is invalid. A
[script](../guides/scripts.md#exit-code) and the [shell](../guides/shell.md) exit with their own code. Output is coloured only on a
terminal, and only if \`NO_COLOR\` is not set.

## When a command is stopped

Exit code 0 means that the verdict was a pass, and that it was written. A test that is stopped before its verdict never exits with 0.

| Event | What a test does |
| --- | --- |
| Ctrl-C, SIGTERM or SIGHUP | It lets the runs in progress finish, but after Ctrl-C for only 2 s. It then prints and writes the report so far, and exits with 1. It no longer shrinks, counts odds or looks for a fix, and a note says so. \`check\` lists the findings so far. A single run that has not failed yet ends at once, with 128 plus the number of the signal |
| A second Ctrl-C | It ends without a report. [Counterexamples](campaigns.md#saved-counterexamples) have been saved already |
| The reader closes the pipe, as \`head\` does | It stops as after a signal, and writes its files. \`--help\`, the tour and \`learn\` still exit with 0, without a message |
| A write fails, as on a full disk | It stops as after a signal, and says why on stderr |

If the verdict was complete before a signal, the exit code is that of the verdict.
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
