// The context of a node that cannot send some kinds of messages.

import type { NodeContext } from './membership/identity.ts';
import type { SwarmTypes } from './types.ts';

export function mutedContext(
  context: NodeContext,
  isDropped: (to: string, body: SwarmTypes['body']) => boolean,
): NodeContext {
  return {
    host: context.host,
    config: context.config,
    from: context.from,
    watched: context.watched,
    shared: context.shared,
    send(to, body) {
      if (!isDropped(to, body)) context.send(to, body);
    },
    addresses: context.addresses,
    hosts: () => context.hosts(),
    hostIndex: () => context.hostIndex(),
    hasDevice: (name) => context.hasDevice(name),
    now: () => context.now(),
    later: (delay, body) => context.later(delay, body),
    cancel: (timerId) => context.cancel(timerId),
    random: (stream, bound) => context.random(stream, bound),
    race: (race, subject) => context.race(race, subject),
    append: (file, record) => context.append(file, record),
    replace: (file, records) => context.replace(file, records),
    sync: (body) => context.sync(body),
    read: (file) => context.read(file),
    files: () => context.files(),
    note: (note) => context.note(note),
    exit: (exit) => context.exit(exit),
    mix: (value) => context.mix(value),
  };
}
