// `ping`

import { second } from '../../model/duration.ts';
import { ToolFailure, unsupported } from '../../text/failure.ts';
import { echoPort } from '../host.ts';
import type { Ping, Step } from '../state.ts';
import type { System } from '../system.ts';
import { addressOf } from './names.ts';
import { optionsOf, parseSeconds, type Tool, timeAfter } from './tool.ts';

/** The time that an echo spends in the kernels, in microseconds. */
const localTime = { min: 40, spread: 60 };

export const ping: Tool = (system, args) => {
  const options = optionsOf(args, 'c= i= w= W= q 4 n');
  const [name] = options.operands;
  if (name === undefined) throw unsupported('usage text');
  const address = addressOf(system, name);
  if (address === undefined) throw new ToolFailure(`bad address '${name}'`);
  system.print(`PING ${name} (${address}): 56 data bytes\n`);
  if (!system.host.hasRoute(address)) throw new ToolFailure('sendto: Network is unreachable');
  const seconds = (option: string, fallback: string): number =>
    parseSeconds(options.value(option) ?? fallback);
  const oneHour = 3_600 * second;
  return {
    kind: 'ping',
    name,
    address,
    quiet: options.has('q'),
    count: options.integer('c') || undefined,
    interval: Math.min(Math.max(seconds('i', '1'), second / 100), oneHour),
    linger: Math.min(seconds('W', '10'), oneHour),
    deadline: timeAfter(system, seconds('w', 'infinity')),
    sent: 0,
    request: undefined,
    nextAt: system.host.now(),
    replies: { count: 0, min: 0, total: 0, max: 0 },
  };
};

export function stepPing(system: System, state: Ping): Step {
  const { host } = system;
  const { request, replies, count, deadline } = state;
  const now = host.now();
  if (request?.reply !== undefined) {
    const time = now - request.sentAt + localTime.min + host.random(localTime.spread);
    replies.min = replies.count === 0 ? time : Math.min(replies.min, time);
    replies.max = Math.max(replies.max, time);
    replies.total += time;
    replies.count += 1;
    state.request = undefined;
    const line = `64 bytes from ${state.address}: seq=${state.sent - 1} ttl=64 time=${milliseconds(time)} ms\n`;
    if (!state.quiet) system.print(line);
  }
  const isDone = state.sent === count && (state.request === undefined || now >= state.nextAt);
  if (isDone || (deadline !== undefined && now >= deadline)) return summarize(system, state);
  if (now >= state.nextAt) {
    state.request = { id: host.send(state.address, echoPort), sentAt: now, reply: undefined };
    state.sent += 1;
    state.nextAt = now + (state.sent === count && replies.count === 0 ? state.linger : state.interval);
  }
  return { kind: 'wait', until: Math.min(state.nextAt, deadline ?? state.nextAt) };
}

function summarize(system: System, { name, sent, replies: { count, min, total, max } }: Ping): number {
  const loss = sent === 0 ? 0 : Math.floor((100 * (sent - count)) / sent);
  system.print(`\n--- ${name} ping statistics ---\n`);
  system.print(`${sent} packets transmitted, ${count} packets received, ${loss}% packet loss\n`);
  if (count === 0) return 1;
  system.print(`round-trip min/avg/max = ${[min, total / count, max].map(milliseconds).join('/')} ms\n`);
  return 0;
}

function milliseconds(microseconds: number): string {
  return (Math.floor(microseconds) / 1_000).toFixed(3);
}
