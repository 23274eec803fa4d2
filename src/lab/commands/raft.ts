// Commands for experiments with Raft: single messages and election timeouts.

import { atLeast, exactly, noArguments } from '../../simulation/docker/command-line/command.ts';
import { alignColumns, listStyle } from '../../simulation/docker/output/table.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { handOver } from '../../simulation/faults/actions.ts';
import { formatDuration } from '../../simulation/model/duration.ts';
import type { MessageTarget } from '../../simulation/sim/fault.ts';
import { ScenarioFailure, WaitFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { duration } from '../base/validate.ts';
import { messageChange, raftMessages } from '../observe/raft/messages.ts';
import { fieldsText } from '../observe/raft/text.ts';
import type { RaftMessageFields, RaftMessageViewModel } from '../observe/view-model/view-model.ts';
import type { Session } from '../session/session.ts';
import { argument, type LabCall, type LabCommand, type LabFlag } from './command.ts';
import { integerRange, oneOf, positiveDuration, time } from './flag-types.ts';

const types: readonly RaftMessageFields['type'][] = [
  'vote-request',
  'vote-response',
  'append',
  'append-response',
  'heartbeat',
  'heartbeat-response',
  'snapshot',
  'timeout-now',
];

const timeoutFlag: LabFlag = {
  name: 'timeout',
  kind: time,
  usage: 'Maximum virtual time to wait',
  defaultValue: '1m',
};

const targetFlags: readonly LabFlag[] = [
  { name: 'type', kind: oneOf(...types), usage: `Type of the message (default: any): ${types.join(', ')}` },
  {
    name: 'skip',
    kind: integerRange(0, 1_000),
    usage: 'Number of matching messages to let pass first',
    defaultValue: '0',
  },
  timeoutFlag,
];

const targetHelp =
  'It is the first one in flight from FROM to TO. If there is none, the command waits for the next.';

export const messages: LabCommand = {
  name: 'messages',
  usage: '',
  short: 'List the Raft messages in flight',
  long: 'A message takes less than a millisecond, so use `lab step` to get to one. Messages that cannot arrive are not listed.',
  arity: noArguments,
  run: ({ session, terminal }) => {
    session.requireExplanations();
    const { world } = session.swarm;
    const rows = raftMessages(world).map((message) => {
      const { from, to, type, due } = message;
      return `${from}\t${to}\t${type}\t${formatDuration(due - world.now)}\t${fieldsText(message)}\n`;
    });
    terminal.out(alignColumns(`FROM\tTO\tTYPE\tARRIVES IN\tCONTENT\n${rows.join('')}`, listStyle));
  },
};

export const raftCommands: readonly LabCommand[] = [
  {
    name: 'timeout',
    usage: 'MANAGER [MANAGER...]',
    short: 'Make the election timeouts of managers expire now',
    long: 'Each starts an election. Two at once can split the vote. A manager ignores vote requests for 10 s after it has heard from a leader.',
    arity: atLeast(1),
    run: ({ args, session }) => {
      const hosts = [...new Set(args)].map((name) => follower(session, name));
      for (const host of hosts) session.swarm.postCommand(host, { kind: 'node.election-timeout' });
    },
  },
  {
    name: 'lead',
    usage: 'MANAGER',
    short: 'Make the leader hand its leadership to another manager',
    long: 'Docker has no such command: on a real swarm, restart the engine of the leader until that manager leads.',
    arity: exactly(1),
    run: (call) => {
      const { session } = call;
      const successor = manager(session, argument(call, 0));
      if (session.swarm.leader() !== successor && !handOver(session.swarm, successor))
        throw new ScenarioFailure(`${successor} cannot take over while it is frozen or there is no leader`);
    },
  },
  {
    name: 'step',
    usage: '',
    short: 'Advance time until a Raft message is sent or arrives, and print it',
    arity: noArguments,
    flags: [timeoutFlag],
    run: step,
  },
  {
    name: 'drop',
    usage: 'FROM TO',
    short: 'Drop one Raft message between two managers',
    long: targetHelp,
    arity: exactly(2),
    flags: targetFlags,
    *run(call) {
      const target = yield* nextMessage(call);
      if (target !== undefined) call.session.swarm.fault({ kind: 'drop', ...target });
    },
  },
  {
    name: 'delay',
    usage: 'FROM TO',
    short: 'Delay one Raft message between two managers',
    long: `${targetHelp} Later messages may overtake it.`,
    arity: exactly(2),
    flags: [
      { name: 'by', kind: positiveDuration, usage: 'Extra time in flight', defaultValue: '1s' },
      ...targetFlags,
    ],
    *run(call) {
      const by = duration('--by', call.flags.text('by'));
      const target = yield* nextMessage(call);
      if (target !== undefined) call.session.swarm.fault({ kind: 'delay', ...target, by });
    },
  },
];

/** @throws ScenarioFailure unless the machine runs a manager */
function manager(session: Session, name: string): string {
  if (session.swarm.managerOf(session.machine(name)) !== undefined) return name;
  throw new ScenarioFailure(`${name} is not a running manager: \`lab status\` shows which are`);
}

function follower(session: Session, name: string): string {
  const { swarm } = session;
  if (swarm.managerOf(manager(session, name))?.raft.role === 'leader')
    throw new ScenarioFailure(`${name} is a leader, which has no election timeout: name a follower`);
  if (swarm.world.isPaused(name))
    throw new ScenarioFailure(`${name} is frozen: \`lab resume ${name}\` resumes it`);
  return name;
}

function* step(call: LabCall): Fiber<void> {
  const { session, terminal } = call;
  session.requireExplanations();
  const { world } = session.swarm;
  const before = raftMessages(world);
  if (!(yield* waitFor(call, 'a Raft message', messageChange(world)))) return;
  const after = raftMessages(world);
  const print = (verb: string, all: readonly RaftMessageViewModel[], except: typeof all): void => {
    for (const message of all.filter(({ seq }) => !except.some((other) => other.seq === seq))) {
      const { from, to, type, due } = message;
      const what = verb === 'arrives' && due > world.now ? 'is lost' : verb;
      terminal.out(
        `${formatTime(world.now)}  ${type} from ${from} to ${to} ${what}: ${fieldsText(message)}\n`,
      );
    }
  };
  print('arrives', before, after);
  print('is sent', after, before);
}

/** Undefined after Ctrl-C. */
function* nextMessage(call: LabCall): Fiber<MessageTarget | undefined> {
  const { session, flags } = call;
  const sender = manager(session, argument(call, 0));
  const receiver = manager(session, argument(call, 1));
  if (sender === receiver) throw new ScenarioFailure(`${sender} sends itself no messages: name two managers`);
  const { world } = session.swarm;
  const type = flags.text('type');
  const skip = flags.number('skip');
  const seen = new Map<number, string>();
  const isFound = (): boolean => {
    for (const each of raftMessages(world)) {
      const matches = each.from === sender && each.to === receiver && (type === '' || each.type === type);
      if (matches && each.due > world.now) seen.set(each.seq, each.type);
    }
    return seen.size > skip;
  };
  if (!isFound())
    yield* waitFor(call, `the next ${type || 'Raft message'} from ${sender} to ${receiver}`, isFound);
  const found = [...seen][skip];
  return found && { sender, receiver, seq: found[0], type: found[1] };
}

/** @returns false after Ctrl-C */
function* waitFor({ session, flags, terminal }: LabCall, what: string, test: () => boolean): Fiber<boolean> {
  const timeout = flags.text('timeout');
  const deadline = session.swarm.world.now + duration('--timeout', timeout);
  yield { until: () => test() || terminal.interrupted(), deadline };
  if (terminal.interrupted()) return false;
  if (!test()) throw new WaitFailure(session.lab.time, what, timeout, undefined);
  return true;
}
