// What somebody has chosen, and what it costs: one line for each choice, and never an alarm.

import { listOf } from '../../explain/explanation.ts';
import type { Fact, TryGroup } from '../result.ts';
import type { Member } from '../services.ts';
import { type Case, seenIn } from './trial-result.ts';

export function factsOf(cases: readonly Case[], alarmed: ReadonlySet<string>): readonly Fact[] {
  const bound = pinned(cases);
  const isFree = ({ name }: Member): boolean =>
    !alarmed.has(name) && !bound.some(({ services }) => services.includes(name));
  return [
    oneCopy(cases.filter(({ member }) => isFree(member))),
    ...bound,
    fewerCopies(cases, alarmed),
  ].filter((fact) => fact !== undefined);
}

/** The longest silence in tries of a kind, of all these services. */
function longest(cases: readonly Case[], group: TryGroup): number {
  const silences = cases.flatMap((one) =>
    one.all
      .filter(({ tried }) => tried.group === group)
      .map((tried) => seenIn(tried, one.member).requests?.silence ?? 0),
  );
  return Math.round(Math.max(0, ...silences));
}

function oneCopy(cases: readonly Case[]): Fact | undefined {
  const single = cases.filter(({ member }) => member.copies === 1 && member.port !== undefined);
  if (single.length === 0) return undefined;
  const services = single.map(({ member }) => member.name);
  const [update, drain, loss] = [
    longest(single, 'new image'),
    longest(single, 'machine drained'),
    longest(single, 'machine lost'),
  ];
  return {
    name: 'one-copy',
    services,
    text: `${listOf(services)} ${services.length === 1 ? 'has' : 'have'} one copy: silent for up to ${update} s at an update, ${drain} s when its machine is drained, ${loss} s when that is lost`,
  };
}

/** Data stays where it is, and so does its service. */
function pinned(cases: readonly Case[]): readonly Fact[] {
  return cases.flatMap(({ member, all }) => {
    const [place] = member.places;
    const isBound = member.data.length > 0 || member.directories.length > 0;
    const waits = all.find(
      (tried) =>
        tried.tried.group === 'machine lost' &&
        tried.tried.touched[0] === place &&
        isPinned(member, seenIn(tried, member).lack?.waiting.why ?? ''),
    );
    if (!isBound || waits === undefined || member.copies !== 1) return [];
    return [
      {
        name: 'pinned' as const,
        services: [member.name],
        text: `${member.name} runs on ${place} only, where its data is: while that is off, there is no ${member.name}`,
      },
    ];
  });
}

function isPinned({ spec }: Member, why: string): boolean {
  return spec.task.placement.constraints.length > 0 && /scheduling constraints/.test(why);
}

function fewerCopies(cases: readonly Case[], alarmed: ReadonlySet<string>): Fact | undefined {
  const services = cases.flatMap(({ member, all }) => {
    const isShort = all.some(
      (tried) =>
        tried.tried.group === 'machine lost' && (seenIn(tried, member).lack?.waiting.copies ?? 0) > 0,
    );
    return isShort && member.copies > 1 && !alarmed.has(member.name) ? [member.name] : [];
  });
  if (services.length === 0) return undefined;
  return {
    name: 'waits-for-room',
    services,
    text: `${listOf(services)} ${services.length === 1 ? 'has' : 'have'} a copy less while a machine is off: there is no room for it on the others`,
  };
}
