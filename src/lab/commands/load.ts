// `lab load`: sends requests to services at a fixed rate and reports the results.

import { machineNamed } from '../../simulation/cluster/machine-named.ts';
import { atLeast } from '../../simulation/docker/command-line/command.ts';
import { bool, string } from '../../simulation/docker/command-line/flag.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import { withFact } from '../base/error-fact.ts';
import { failureWith, ScenarioFailure } from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { type LoadLabel, type Translation, translationFor } from '../base/translation.ts';
import { duration } from '../base/validate.ts';
import type { Traffic } from '../observe/traffic.ts';
import { checkPort } from '../operations/network-faults.ts';
import type { LabCall, LabCommand } from './command.ts';
import { integerRange, positiveDuration } from './flag-types.ts';

export const load = {
  name: 'load',
  usage: 'TARGET [TARGET...]',
  short: 'Send requests to services and count the results',
  long: `TARGET is a published port, such as worker2:8080, or an address of a proxy, such as https://shop.example. From a container it can also be a service name, such as db or tasks.db:5432. Multiple targets are loaded concurrently, each at the given rate, and reported separately. An outage runs from the first failed request to the end of the last, and failures that are at most 3s apart belong to one outage.`,
  arity: atLeast(1),
  flags: [
    { name: 'rate', kind: integerRange(1, 10_000), usage: 'Requests per second', defaultValue: '10' },
    { name: 'every', kind: positiveDuration, usage: 'Time between requests, instead of --rate' },
    { name: 'keep-alive', kind: bool, usage: 'Reuse one connection until it fails' },
    { name: 'for', kind: positiveDuration, usage: 'How long to send requests', defaultValue: '10s' },
    {
      name: 'from',
      kind: string,
      usage: 'Send from a machine, a task (web.1) or a service (default: from outside the swarm)',
    },
    {
      name: 'timeout',
      kind: positiveDuration,
      usage: 'Maximum time to wait for a response',
      defaultValue: '1s',
    },
    {
      name: 'max-failed',
      kind: integerRange(0, 1_000_000_000),
      usage: 'Fail if more than this number of requests fail',
    },
  ],
  run: (call) => sendLoad(call),
} as const satisfies LabCommand;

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
  // Wait for requests in flight. After Ctrl-C, report the counts so far.
  for (const traffic of streams) yield* untilEnded(traffic, terminal.interrupted);
  const reports = streams.map((traffic) => report(traffic, translationFor(terminal.screen, terminal.env)));
  terminal.out(
    args.length === 1 ? reports.join('') : reports.map((each, i) => `${args[i]}\n${each}`).join('\n'),
  );
  if (!flags.changed('max-failed')) return;
  const maxFailed = flags.number('max-failed');
  for (const [i, { failed }] of streams.entries()) {
    if (failed <= maxFailed) continue;
    const to = args.length === 1 ? '' : ` to ${args[i]}`;
    throw withFact(new ScenarioFailure(`${failed} requests${to} failed, but at most ${maxFailed} may fail`), {
      kind: 'requests failed',
      to: args[i] ?? '',
      failed,
      max: maxFailed,
    });
  }
}

function checkTarget(to: string, { flags, session }: LabCall): void {
  checkPort(to);
  const [, name] = /^([\w.-]+)(?::\d+)?$/.exec(to) ?? [];
  if (flags.text('from') !== '' || name === undefined) return;
  const { world } = session.swarm;
  if (world.hasHost(name) || machineNamed(world, name) !== undefined) return;
  throw failureWith(
    { kind: 'service from outside', name },
    `there is no machine ${name}: service names resolve only inside containers, so use --from, as in --from web.1`,
  );
}

function* untilEnded(traffic: Traffic, interrupted: () => boolean): Fiber<void> {
  if (!traffic.ended)
    yield { until: () => traffic.ended || interrupted(), deadline: Number.POSITIVE_INFINITY };
}

function report(traffic: Traffic, translation: Translation | undefined): string {
  const label = (name: LoadLabel): string => (translation ? `${translation.loadLabels[name]} ${name}` : name);
  const row = (name: LoadLabel, value: number | string): string =>
    `${label(name)}${' '.repeat(10 - name.length)}${value}`;
  const lines = [row('sent', traffic.sent), row('answered', traffic.answered), row('failed', traffic.failed)];
  const kinds: readonly (readonly [LoadLabel, number])[] = [
    ['refused', traffic.refused],
    ['closed early', traffic.closed],
    ['timed out', traffic.timedOut],
    ['not resolved', traffic.unresolved],
    ['HTTP errors', traffic.httpErrors],
  ];
  for (const [kind, count] of kinds) if (count > 0) lines.push(`  ${label(kind)}: ${count}`);
  const tasks = [...traffic.byTask].sort(([a], [b]) => (a < b ? -1 : 1));
  for (const [task, count] of tasks) lines.push(`  ${label('by')} ${task}: ${count}`);
  const outageText = translation?.loadOutage ?? englishOutage;
  for (const { start, seconds, requests } of traffic.outages) {
    const from = formatTime(Math.round(start * second));
    lines.push(row('outage', outageText(seconds.toFixed(3), from, requests.failed, requests.sent)));
  }
  return `${lines.join('\n')}\n`;
}

function englishOutage(seconds: string, from: string, failed: number, sent: number): string {
  return `${seconds}s from ${from}, ${failed} of ${sent} requests lost`;
}
