// `lab load`: requests to a service, so many a second for so long, and what became of them.

import { ScenarioFailure } from '../base/failure.ts';
import { duration } from '../base/validate.ts';
import { atLeast } from '../docker/command.ts';
import { bool, string } from '../docker/flag.ts';
import type { Fiber } from '../engine/fiber.ts';
import type { Traffic } from '../lab/traffic.ts';
import { checkPort, type LabCall, type LabCommand } from './command.ts';
import { someTime, whole } from './flag-types.ts';

export const load: LabCommand = {
  name: 'load',
  usage: 'TARGET [TARGET...]',
  short: 'Send requests to services, and count what becomes of them',
  long: `TARGET is a published port of a machine, worker2:8080; from a container it may be the name of a service, db or tasks.db:5432. Several are asked at the same time, each at the rate given, and reported one by one.`,
  arity: atLeast(1),
  flags: [
    { name: 'rate', kind: whole(1, 10_000), usage: 'Requests a second', defaultValue: '10' },
    { name: 'every', kind: someTime, usage: 'From one request to the next, instead of a rate' },
    { name: 'keep-alive', kind: bool, usage: 'Send all of them over one connection, until it fails' },
    { name: 'for', kind: someTime, usage: 'For how long', defaultValue: '10s' },
    {
      name: 'from',
      kind: string,
      usage: 'A machine, a task (web.1) or a service; default: outside the swarm',
    },
    { name: 'timeout', kind: someTime, usage: 'How long an answer may take', defaultValue: '1s' },
    {
      name: 'most-failed',
      kind: whole(0, 1_000_000_000),
      usage: 'Fail when more requests than this have failed',
    },
  ],
  run: (call) => sendLoad(call),
};

function* sendLoad(call: LabCall): Fiber<void> {
  const { args, flags, session, terminal } = call;
  const time = duration('--for', flags.text('for'));
  for (const to of args) checkTarget(to, call);
  const from = flags.text('from');
  const streams: Traffic[] = [];
  try {
    for (const to of args) {
      streams.push(
        session.outside.traffic({
          to,
          ...(flags.changed('every') ? { every: flags.text('every') } : { perSecond: flags.number('rate') }),
          keepAlive: flags.on('keep-alive'),
          timeout: flags.text('timeout'),
          ...(from !== '' && { from }),
        }),
      );
    }
    yield { until: () => terminal.interrupted(), deadline: session.swarm.world.now + time };
  } finally {
    for (const traffic of streams) traffic.halt();
  }
  // Whoever stops waiting stops counting.
  for (const traffic of streams) yield* untilEnded(traffic, terminal.interrupted);
  const reports = streams.map(report);
  terminal.out(
    args.length === 1 ? reports.join('') : reports.map((each, i) => `${args[i]}\n${each}`).join('\n'),
  );
  if (!flags.changed('most-failed')) return;
  const most = flags.number('most-failed');
  for (const [i, { failed }] of streams.entries()) {
    if (failed <= most) continue;
    const to = args.length === 1 ? '' : ` to ${args[i]}`;
    throw new ScenarioFailure(`${failed} requests${to} failed, and at most ${most} may`);
  }
}

function checkTarget(to: string, { flags, session }: LabCall): void {
  checkPort(to);
  const [, name] = /^([\w.-]+)(?::\d+)?$/.exec(to) ?? [];
  if (flags.text('from') !== '' || name === undefined) return;
  if (session.swarm.world.hostNames().includes(name)) return;
  throw new ScenarioFailure(
    `there is no machine ${name}: names of services are known in containers alone, as with --from web.1`,
  );
}

function* untilEnded(traffic: Traffic, interrupted: () => boolean): Fiber<void> {
  if (!traffic.ended)
    yield { until: () => traffic.ended || interrupted(), deadline: Number.POSITIVE_INFINITY };
}

function report(traffic: Traffic): string {
  const lines = [`sent      ${traffic.sent}`, `answered  ${traffic.answered}`, `failed    ${traffic.failed}`];
  const kinds: readonly (readonly [string, number])[] = [
    ['refused', traffic.refused],
    ['closed early', traffic.closed],
    ['timed out', traffic.timedOut],
    ['not resolved', traffic.unresolved],
    ['HTTP errors', traffic.httpErrors],
  ];
  for (const [kind, count] of kinds) if (count > 0) lines.push(`  ${kind}: ${count}`);
  const tasks = [...traffic.byTask].sort(([a], [b]) => (a < b ? -1 : 1));
  for (const [task, count] of tasks) lines.push(`  by ${task}: ${count}`);
  return `${lines.join('\n')}\n`;
}
