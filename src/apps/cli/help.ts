// `swarmlab --help`: the commands by use, each with an example.

import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type Command, Help } from 'commander';
import { groupFlags } from './flag-groups.ts';
import { includedFolder } from './included-folder.ts';

interface Entry {
  readonly command: string;
  /** Fits one line of an 80-column terminal, as does the example. */
  readonly summary: string;
  /** The words after the command's name. */
  readonly example: string;
}

/** swarmlab's own folder as the user reaches it, so that the examples run as they are printed. */
const home =
  ['node_modules/swarmlab/', `${relative('.', join(includedFolder, '..'))}/`].find(
    (path) => path !== '/' && existsSync(path),
  ) ?? '';

const uses: Readonly<Record<string, readonly Entry[]>> = {
  'Run a scenario:': [
    {
      command: 'run',
      summary: 'run a scenario in TypeScript or a script in bash',
      example: 'leader-and-worker-lost',
    },
  ],
  'Learn how a swarm behaves:': [
    { command: 'learn', summary: 'take a lesson or a troubleshooting exercise', example: '6' },
    { command: 'play', summary: 'watch and break a swarm in a web page', example: '' },
    { command: 'shell', summary: 'type docker commands and inject faults', example: '--managers 5' },
  ],
  'Test failure tolerance:': [
    {
      command: 'check',
      summary: 'what is wrong with my stack files? Lists flaws and fixes',
      example: `${home}sim-scenarios/shop`,
    },
    {
      command: 'tolerance',
      summary: 'how many machines can I lose? Tries every combination',
      example: `${home}sim-scenarios/shop/data.yml --up-to 1`,
    },
    {
      command: 'campaign',
      summary: 'can any fault break my own test? Searches for one',
      example: `${home}sim-scenarios/maintenance.sh --seeds 1..20`,
    },
  ],
  'Test your own tool:': [
    {
      command: 'serve',
      summary: 'serve a simulated swarm to real Docker clients',
      example: '--port 12375',
    },
  ],
  'Other commands:': [
    {
      command: 'worker',
      summary: "lend this computer's cores to campaigns and tolerance searches",
      example: '--queue redis://localhost:6379',
    },
    { command: 'self-test', summary: 'test the simulator itself', example: '--seeds 1..10' },
  ],
};

const footer = `
For the flags of a command, run: swarmlab COMMAND --help
For property tests in vitest, import swarmlab/testing: ${home}docs/guides/testing.md
For the manual, start at ${home}docs/README.md

For swarmlab, type \`npx swarmlab\` in a project, or \`npm start --\` in a checkout.`;

const entries = Object.entries(uses).flatMap(([use, commands]) => commands.map((each) => ({ ...each, use })));

/**
 * Call it once all commands are defined.
 * @throws Error if one has no entry here
 */
export function arrangeHelp(program: Command): void {
  const rank = (command: Command): number => entries.findIndex((entry) => entry.command === command.name());
  for (const command of program.commands) {
    const entry = entries[rank(command)];
    if (entry === undefined) throw new Error(`the help has no entry for ${command.name()}`);
    groupFlags(command);
    const example = `$ swarmlab ${entry.command} ${entry.example}`.trimEnd();
    command
      .helpGroup(entry.use)
      .summary(`${entry.summary}\n${example}`)
      .addHelpText('after', `\nExample:\n  ${example}`);
  }
  program
    .configureHelp({
      visibleCommands: () => program.commands.toSorted((a, b) => rank(a) - rank(b)),
      // Commander would order the groups as their commands were defined.
      groupItems: (_, visible, groupOf) => new Help().groupItems(visible, visible, groupOf),
      subcommandTerm: (command) => command.name(),
    })
    .addHelpText('after', footer);
}
