// The help of a command with many flags: the common ones first, and the rest in groups.

import { type Command, Help, type Option } from 'commander';

const commonHeading = 'Options:';

/** The common flags of each command, in the order in which its help lists them. */
const commonFlags: Readonly<Record<string, readonly string[]>> = {
  run: ['--seed', '--seeds', '--faults', '--property', '--verbose', '--quiet', '--help-all'],
  check: ['--diff', '--show', '--env-file', '--swarm', '--verbose', '--html'],
  tolerance: ['--up-to', '--property', '--require', '--fault', '--verbose', '--html'],
  campaign: ['--seeds', '--for', '--property', '--fault-kinds', '--verbose', '--html'],
  serve: ['--port', '--host', '--managers', '--workers', '--speed', '--seed'],
  play: ['--port', '--no-open', '--html', '--seed', '--faults', '--property'],
};

const groups: Readonly<Record<string, readonly string[]>> = {
  'Trying changes:': ['--set', '--vary'],
  'Stacks and swarm:': [
    '--compose-file',
    '--project',
    '--name',
    '--env-file',
    '--swarm',
    '--from',
    '--cluster',
    '--engine',
    '--stand-in',
    '--arg',
    '--fresh',
  ],
  'Faults:': [
    '--survive',
    '--fault-duration',
    '--concurrent',
    '--rounds',
    '--targets',
    '--spare',
    '--by',
    '--in-turn',
    '--no-repair',
    '--regressions',
  ],
  'What passes:': ['--property', '--fail-on', '--strict', '--keep-going', '--invariants', '--write-baseline'],
  'Reports and files:': [
    '--json',
    '--chapters',
    '--step',
    '--lang',
    '--html',
    '--markdown',
    '--junit',
    '--sarif',
    '--annotations',
    '--fixed',
    '--measure',
    '--csv',
    '--explain',
    '--trace',
    '--plan',
    '--export',
    '--allow-unsafe',
    '--load',
    '--save',
  ],
  'Playground:': ['--play', '--playground', '--port', '--no-open'],
  'Large searches:': [
    '--bail',
    '--seeds',
    '--moment-seeds',
    '--max-runs',
    '--processes',
    '--shard',
    '--queue',
  ],
};

/** Groups the flags in a command's help. A flag that already has a group keeps it, and such groups come last. */
export function groupFlags(command: Command): void {
  const common = commonFlags[command.name()];
  if (common === undefined) return;
  // If a command has the flag `--help-all`, its `--help` shows only the common flags.
  let isBrief = common.includes('--help-all');
  if (isBrief)
    command
      .option('--help-all', 'show all flags, such as --set, --vary, --json and --html')
      .on('option:help-all', () => {
        isBrief = false;
        command.help();
      });
  const all = Object.entries({ [commonHeading]: [...common, '--help'], ...groups });
  for (const option of command.options) {
    const [heading = 'Other options:'] = all.find(([, flags]) => flags.includes(option.long ?? '')) ?? [];
    option.helpGroup(option.helpGroupHeading ?? heading);
  }
  const order = all.flatMap(([, flags]) => flags);
  const rank = ({ long = '' }: Option): number => (order.includes(long) ? order.indexOf(long) : order.length);
  command.configureHelp({
    ...command.configureHelp(),
    visibleOptions: () => new Help().visibleOptions(command).sort((a, b) => rank(a) - rank(b)),
    // Commander would order the groups as their flags were defined.
    groupItems: (_, visible, groupOf) => {
      const shown = visible.filter((item) => !isBrief || groupOf(item) === commonHeading);
      return new Help().groupItems(shown, shown, groupOf);
    },
  });
}
