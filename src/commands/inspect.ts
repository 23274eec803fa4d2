// What somebody sees who looks at the world from outside: how things stand, what has happened, why, and whether it is as expected.

import { ScenarioFailure } from '../base/failure.ts';
import { atLeast, between, noArguments } from '../docker/command.ts';
import { bool } from '../docker/flag.ts';
import { alignColumns, listStyle } from '../docker/table.ts';
import { explain } from '../explain/explain.ts';
import { explanationText } from '../explain/text.ts';
import { runsOn } from '../observe/running.ts';
import { storyLines, teller } from '../observe/story-text.ts';
import { expect } from './checks.ts';
import type { LabCall, LabCommand } from './command.ts';
import { whole } from './flag-types.ts';

const status: LabCommand = {
  name: 'status',
  usage: '',
  short: 'Show the time, the leader, the nodes and the services',
  arity: noArguments,
  run: ({ session, terminal }) => {
    const { lab, swarm } = session;
    const leader = lab.leader() ?? '(none) What the swarm says of nodes and services is as last recorded.';
    terminal.out(`time    ${lab.time}\nseed    ${session.beginning.seed}\nleader  ${leader}\n\n`);
    const machines = swarm.machines.map(({ name }) => {
      const { world } = swarm;
      const power = !world.isUp(name) ? 'off' : world.isPaused(name) ? 'frozen' : 'on';
      const containers = power === 'off' ? '' : lab.containers(name).join(', ');
      return [
        name,
        power,
        ...nodeCells(session.swarm.state() === undefined ? [] : lab.nodes(), name),
        containers,
      ];
    });
    terminal.out(table([['MACHINE', 'POWER', 'NODE', 'AVAILABILITY', 'MANAGER', 'CONTAINERS'], ...machines]));
    const services = swarm.state()?.list('service') ?? [];
    if (services.length === 0) return;
    const rows = services.map(({ spec: { name }, updateStatus }) => [
      name,
      String(lab.running(name).filter(({ id, node }) => runsOn(swarm.world, node, id)).length),
      lab.converged(name) ? 'yes' : 'no',
      updateStatus?.state ?? '',
    ]);
    terminal.out(`\n${table([['SERVICE', 'RUNNING', 'CONVERGED', 'UPDATE'], ...rows])}`);
  },
};

function table(rows: readonly (readonly string[])[]): string {
  return alignColumns(rows.map((cells) => `${cells.join('\t')}\n`).join(''), listStyle);
}

function nodeCells(
  nodes: readonly { name: string; status: string; availability: string; manager: string }[],
  machine: string,
): readonly string[] {
  const node = nodes.find(({ name }) => name === machine);
  return node === undefined ? ['', '', ''] : [node.status, node.availability, node.manager];
}

const story: LabCommand = {
  name: 'story',
  usage: '',
  short: 'Tell what has happened, the last 20 lines of it',
  arity: noArguments,
  flags: [
    { name: 'last', shorthand: 'n', kind: whole(0, 1_000_000), usage: 'How many lines', defaultValue: '20' },
    { name: 'all', kind: bool, usage: 'All of it' },
  ],
  run: ({ flags, session, terminal }) => {
    const last = flags.number('last');
    const lines = flags.on('all') ? session.story : last === 0 ? [] : session.story.slice(-last);
    const { screen } = terminal;
    if (screen === undefined) terminal.out(storyLines(lines));
    else {
      const tell = teller(screen.paint, session.introduced);
      terminal.out(lines.map((line) => `${tell(line)}\n`).join(''));
    }
  },
};

const log: LabCommand = {
  name: 'log',
  usage: '[MANAGER]',
  short: 'Show the Raft log of a manager, the last 20 entries of it',
  long: 'What each entry changes, and which managers have it, those that are off on their disks. One that is not committed may be lost. Without a manager it is that of the leader.',
  arity: between(0, 1),
  flags: [
    {
      name: 'last',
      shorthand: 'n',
      kind: whole(0, 1_000_000),
      usage: 'How many entries',
      defaultValue: '20',
    },
  ],
  run: ({ args: [name], flags, session, terminal }) => {
    const { lab, swarm } = session;
    const manager = name === undefined ? lab.leader() : session.machine(name);
    if (manager === undefined)
      throw new ScenarioFailure('there is no leader: say whose log, as in `lab log manager1`');
    const last = flags.number('last');
    const entries = lab.log(manager, last);
    if (entries.length === 0 && last > 0 && swarm.managerOf(manager) === undefined)
      throw new ScenarioFailure(`${manager} is no manager that runs: it has no log to show`);
    const names = new Map(
      (swarm.state()?.list('node') ?? []).map((node) => [node.id, node.description?.hostname]),
    );
    const named = (text: string) => text.replace(/\b[a-z0-9]{25}\b/g, (id) => names.get(id) ?? id);
    const rows = entries.flatMap(({ index, term, state, holders, onDisk, changes: all }) => {
      const changes = all.map(named);
      const shown = changes.length <= mostChanges ? changes : changes.slice(0, mostChanges - 1);
      const more = changes.length - shown.length;
      const [first = '', ...others] = more === 0 ? shown : [...shown, `... and ${more} more`];
      const held = [...holders, ...onDisk.map((host) => `${host} (off)`)].join(', ');
      const entry = [String(index), String(term), state, held, first];
      return [entry, ...others.map((change) => ['', '', '', '', change])];
    });
    terminal.out(table([['INDEX', 'TERM', 'STATE', 'HELD BY', 'CHANGES'], ...rows]));
  },
};

/** Of one entry no more lines than this: a transaction can have hundreds of changes. */
const mostChanges = 6;

const explainCommand: LabCommand = {
  name: 'explain',
  usage: 'SUBJECT...',
  short: 'Tell why something is as it is, back to the command, fault, timer or draw it comes from',
  long: `A subject is a task (web.3), a node, a service, leader, election, election 2, last, request (the last one that failed), or
\`placement web.3\`.

The rule at the end is told in full under docs/rules/: in a checkout of swarmlab, or in node_modules/swarmlab/ where it is installed.`,
  arity: atLeast(1),
  run: (call) => tellWhy(call, call.args.join(' ')),
};

const whyNot: LabCommand = {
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

export const look: readonly LabCommand[] = [status, story, log, explainCommand, whyNot, expect];
