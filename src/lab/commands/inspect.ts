// Read-only commands that inspect the world. These are the only `lab` commands allowed in conditions.

import { between, noArguments } from '../../simulation/docker/command-line/command.ts';
import { bool } from '../../simulation/docker/command-line/flag.ts';
import { alignColumns, listStyle } from '../../simulation/docker/output/table.ts';
import { plainSeed } from '../../simulation/sim/seed.ts';
import { withFact } from '../base/error-fact.ts';
import { NegativeAnswer } from '../base/failure.ts';
import { storyFormatter, storyLines } from '../observe/story/story-text.ts';
import { statusOf } from '../operations/questions.ts';
import { expect } from './checks.ts';
import type { LabCommand } from './command.ts';
import { explainCommand, whyNot } from './explain.ts';
import { integerRange } from './flag-types.ts';
import { outages } from './measure.ts';
import { messages } from './raft.ts';

const status = {
  name: 'status',
  usage: '',
  short: 'Show the time, the leader, the nodes and the services',
  arity: noArguments,
  run: ({ session, terminal }) => {
    const {
      leader = '(none) Nodes and services are shown as last recorded.',
      machines,
      services,
    } = statusOf(session);
    terminal.out(
      `time    ${session.inspector.time}\nseed    ${plainSeed(session.beginning.seed)}\nleader  ${leader}\n\n`,
    );
    const machineRows = machines.map(({ name, power, node, isEngineStopped, containers }) => [
      name,
      power,
      ...(node === undefined ? ['', '', ''] : [node.status, node.availability, node.manager]),
      isEngineStopped ? '(Docker is stopped)' : containers.join(', '),
    ]);
    terminal.out(
      table([['MACHINE', 'POWER', 'NODE', 'AVAILABILITY', 'MANAGER', 'CONTAINERS'], ...machineRows]),
    );
    if (services.length === 0) return;
    const rows = services.map(({ name, running, converged, update = '' }) => [
      name,
      String(running),
      converged ? 'yes' : 'no',
      update,
    ]);
    terminal.out(`\n${table([['SERVICE', 'RUNNING', 'CONVERGED', 'UPDATE'], ...rows])}`);
  },
} as const satisfies LabCommand;

export function table(rows: readonly (readonly string[])[]): string {
  return alignColumns(rows.map((cells) => `${cells.join('\t')}\n`).join(''), listStyle);
}

const story = {
  name: 'story',
  usage: '',
  short: 'Show the story: a timeline of what has happened',
  arity: noArguments,
  flags: [
    {
      name: 'last',
      shorthand: 'n',
      kind: integerRange(0, 1_000_000),
      usage: 'Number of lines to show',
      defaultValue: '20',
    },
    { name: 'all', kind: bool, usage: 'Show all lines' },
  ],
  run: ({ flags, session, terminal }) => {
    const last = flags.number('last');
    const lines = flags.on('all') ? session.story : last === 0 ? [] : session.story.slice(-last);
    const { screen } = terminal;
    if (screen === undefined) terminal.out(storyLines(lines));
    else {
      const tell = storyFormatter(screen.paint, session.introduced);
      terminal.out(lines.map((line) => `${tell(line)}\n`).join(''));
    }
  },
} as const satisfies LabCommand;

const log = {
  name: 'log',
  usage: '[MANAGER]',
  short: 'Show the Raft log of a manager',
  long: 'Lists the changes in each entry and the managers that store it, including those that are off. An uncommitted entry can still be lost. One that is "committed (not known here)" cannot, but this manager has yet to learn that. MANAGER defaults to the leader.',
  arity: between(0, 1),
  flags: [
    {
      name: 'last',
      shorthand: 'n',
      kind: integerRange(0, 1_000_000),
      usage: 'Number of entries to show',
      defaultValue: '20',
    },
  ],
  run: ({ args: [name], flags, session, terminal }) => {
    session.secrets.requireExplanations();
    const { inspector, swarm } = session;
    const manager = name === undefined ? inspector.leader() : session.machine(name);
    if (manager === undefined)
      throw withFact(new NegativeAnswer('there is no leader: specify a manager, as in `lab log manager1`'), {
        kind: 'no leader',
      });
    const last = flags.number('last');
    const entries = inspector.log(manager, last);
    if (entries.length === 0 && last > 0 && swarm.managerOf(manager) === undefined)
      throw withFact(new NegativeAnswer(`${manager} is not a running manager, so it has no log to show`), {
        kind: 'no manager',
        name: manager,
      });
    const names = new Map(
      (swarm.state()?.list('node') ?? []).map((node) => [node.id, node.description?.hostname]),
    );
    // The ID of a container is shortened as docker does it, because a row cannot wrap within a word.
    const named = (text: string) =>
      text
        .replace(/\b[a-z0-9]{25}\b/g, (id) => names.get(id) ?? id)
        .replace(/\b([\da-f]{12})[\da-f]{52}\b/g, '$1');
    const rows = entries.flatMap(({ index, term, state, canBeLost, holders, onDisk, changes: all }) => {
      const changes = all.map(named);
      const shown = changes.length <= maxChangeLines ? changes : changes.slice(0, maxChangeLines - 1);
      const more = changes.length - shown.length;
      const [first = '', ...others] = more === 0 ? shown : [...shown, `... and ${more} more`];
      const held = [...holders, ...onDisk.map((host) => `${host} (off)`)].join(', ');
      const status = state === 'uncommitted' && !canBeLost ? 'committed (not known here)' : state;
      const entry = [String(index), String(term), status, held, first];
      return [entry, ...others.map((change) => ['', '', '', '', change])];
    });
    terminal.out(table([['INDEX', 'TERM', 'STATE', 'HELD BY', 'CHANGES'], ...rows]));
  },
} as const satisfies LabCommand;

/** The maximum number of lines per entry. A transaction can have hundreds of changes. */
const maxChangeLines = 6;

export const readOnlyCommands = [
  status,
  story,
  log,
  messages,
  outages,
  explainCommand,
  whyNot,
  expect,
] as const satisfies readonly LabCommand[];
