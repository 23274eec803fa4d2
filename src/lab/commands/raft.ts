// Commands for experiments with Raft: single messages and election timeouts.

import { atLeast, exactly, noArguments } from '../../simulation/docker/command-line/command.ts';
import type { Flag } from '../../simulation/docker/command-line/flag.ts';
import { alignColumns, listStyle } from '../../simulation/docker/output/table.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { formatDuration } from '../../simulation/model/duration.ts';
import { fieldsText } from '../observe/raft/text.ts';
import * as raft from '../operations/raft.ts';
import { argument, type LabCall, type LabCommand, limitOf } from './command.ts';
import { integerRange, oneOf, positiveDuration, time } from './flag-types.ts';

const timeoutFlag = {
  name: 'timeout',
  kind: time,
  usage: 'Maximum virtual time to wait',
  defaultValue: '1m',
} as const satisfies Flag;

const targetFlags = [
  {
    name: 'type',
    kind: oneOf(...raft.raftMessageTypes),
    usage: `Type of the message (default: any): ${raft.raftMessageTypes.join(', ')}`,
  },
  {
    name: 'skip',
    kind: integerRange(0, 1_000),
    usage: 'Number of matching messages to let pass first',
    defaultValue: '0',
  },
  timeoutFlag,
] as const satisfies readonly Flag[];

const targetHelp =
  'It is the first one in flight from FROM to TO. If there is none, the command waits for the next.';

export const messages = {
  name: 'messages',
  usage: '',
  short: 'List the Raft messages in flight',
  long: 'A message takes less than a millisecond, so use `lab step` to get to one. Messages that cannot arrive are not listed.',
  arity: noArguments,
  run: ({ session, terminal }) => {
    const { world } = session.swarm;
    const rows = raft.messages(session).map((message) => {
      const { from, to, type, due } = message;
      return `${from}\t${to}\t${type}\t${formatDuration(due - world.now)}\t${fieldsText(message)}\n`;
    });
    terminal.out(alignColumns(`FROM\tTO\tTYPE\tARRIVES IN\tCONTENT\n${rows.join('')}`, listStyle));
  },
} as const satisfies LabCommand;

export const raftCommands = [
  {
    name: 'timeout',
    usage: 'MANAGER [MANAGER...]',
    short: 'Make the election timeouts of managers expire now',
    long: 'Each starts an election. Two at once can split the vote. A manager ignores vote requests for its election tick, by default 10 s, after it has heard from a leader.',
    arity: atLeast(1),
    run: ({ args, session }) => raft.timeout(session, args),
  },
  {
    name: 'lead',
    usage: 'MANAGER',
    short: 'Make the leader hand its leadership to another manager',
    long: 'Docker has no such command: on a real swarm, restart the engine of the leader until that manager leads.',
    arity: exactly(1),
    run: (call) => raft.lead(call.session, argument(call, 0)),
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
    run: ({ args: [from = '', to = ''], flags, session, terminal }) =>
      raft.drop(session, [from, to], messageOptions(flags), terminal),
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
    run: ({ args: [from = '', to = ''], flags, session, terminal }) =>
      raft.delay(session, [from, to], { ...messageOptions(flags), by: flags.text('by') }, terminal),
  },
] as const satisfies readonly LabCommand[];

const verbs = { sent: 'is sent', arrived: 'arrives', lost: 'is lost' };

function* step(call: LabCall): Fiber<void> {
  const { session, terminal } = call;
  for (const { change, message } of yield* raft.step(session, limitOf(call))) {
    const { from, to, type } = message;
    terminal.out(
      `${session.inspector.time}  ${type} from ${from} to ${to} ${verbs[change]}: ${fieldsText(message)}\n`,
    );
  }
}

function messageOptions(flags: LabCall['flags']): raft.MessageOptions {
  const type = raft.raftMessageTypes.find((each) => each === flags.text('type'));
  return { ...(type && { type }), skip: flags.number('skip'), timeout: flags.text('timeout') };
}
