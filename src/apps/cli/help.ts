// `swarmlab --help`: the commands by use, each with an example.

import { type Command, Help } from 'commander';
import { groupFlags } from './flag-groups.ts';

interface Entry {
  readonly command: string;
  /** Fits one line of an 80-column terminal, as does the example. */
  readonly summary: string;
  /** The words after the command's name. */
  readonly example: string;
}

const uses: Readonly<Record<string, readonly Entry[]>> = {
  'Run a scenario:': [
    {
      command: 'run',
      summary: 'run a scenario in TypeScript or a script in bash',
      example: 'sim-scenarios/leader-and-worker-lost.ts',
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
      summary: 'is my site up? Test stack files against common failures',
      example: 'sim-scenarios/shop',
    },
    {
      command: 'tolerance',
      summary: 'find which machines you can lose, and how many',
      example: 'sim-scenarios/shop/data.yml --up-to 1',
    },
    {
      command: 'campaign',
      summary: 'run a script, scenario or stack under random faults',
      example: 'sim-scenarios/maintenance.sh --seeds 1..20',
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
For property tests in vitest, import swarmlab/testing: docs/guides/testing.md
For the manual, start at docs/README.md

These paths are those of a checkout, where swarmlab is \`npm start --\`.
In your own project, they are under node_modules/swarmlab/.`;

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
