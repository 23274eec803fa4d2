// Looks for what helps against each weakness: the mends are put in place, and everything is tried again. One that does not help, or
// breaks its service in another way, gives way to the next. What else it breaks is its price.

import type { MendedWeakness } from './fixed-result.ts';
import type { Mend } from './fixes.ts';
import { seconds } from './report-text.ts';
import type { StackResult, TryGroup, Weakness, WeaknessName } from './result.ts';

/**
 * @param weaknesses those of `before` that nobody has accepted
 * @param proposed the mends for a weakness, the best first
 * @param tryAgain checks everything with these in place
 */
export async function withMends(
  before: StackResult,
  weaknesses: readonly Weakness[],
  proposed: (weakness: Weakness) => readonly Mend[],
  tryAgain: (mends: readonly Mend[]) => Promise<StackResult>,
): Promise<readonly MendedWeakness[]> {
  const left = new Map(weaknesses.map((weakness): [Weakness, Mend[]] => [weakness, [...proposed(weakness)]]));
  for (;;) {
    const mended = weaknesses.filter((weakness) => left.get(weakness)?.[0] !== undefined);
    if (mended.length === 0) return weaknesses;
    const after = await tryAgain(mended.flatMap((weakness) => left.get(weakness)?.[0] ?? []));
    const fresh = after.weaknesses.filter(
      (found) => !before.weaknesses.some((known) => isSame(known, found)),
    );
    const failed = mended.filter(
      (weakness) =>
        after.weaknesses.some((found) => isSame(weakness, found)) ||
        (!hidesOthers(weakness) && fresh.some(({ service }) => service === weakness.service)),
    );
    for (const weakness of failed) left.get(weakness)?.shift();
    if (failed.length > 0) continue;
    // What is new at another service may come from any of the mends.
    const ofAll = fresh.filter(({ service }) => mended.every((weakness) => weakness.service !== service));
    return weaknesses.map((weakness) => {
      const [mend] = left.get(weakness) ?? [];
      if (mend === undefined) return weakness;
      const shown = [...fresh.filter(({ service }) => service === weakness.service), ...ofAll];
      return { ...weakness, mend: withPrice(mend, shown), holds: thenText(weakness, mend, after) };
    });
  }
}

function isSame(one: Weakness, other: Weakness): boolean {
  // Broken promises all have the same name, and no service.
  return (
    one.name === other.name &&
    one.service === other.service &&
    (one.name !== 'promise-broken' || one.breaks === other.breaks)
  );
}

/** No failure is tried on a service that never comes up, so its mend is not to blame for what they show. */
function hidesOthers({ name }: Weakness): boolean {
  return name === 'never-comes-up' || name === 'network-full';
}

/** @param shown weaknesses that are there only with the mends */
function withPrice(mend: Mend, shown: readonly Weakness[]): Mend {
  if (shown.length === 0) return mend;
  const more = shown.map(({ breaks, when }) => `${breaks} when ${when}`).join(', and ');
  const price = `with the mends in place ${more}: check again for that`;
  return { ...mend, price: mend.price === undefined ? price : `${mend.price}; ${price}` };
}

/** The tries that show a weakness of this name. */
const groupOf: ReadonlyMap<WeaknessName, TryGroup> = new Map([
  ['update-loses', 'new image'],
  ['update-stuck', 'new image'],
  ['bad-image-spreads', 'bad image'],
  ['never-back', 'power cut'],
  ['no-room', 'machine lost'],
  ['one-machine', 'machine lost'],
  ['loss-silences', 'machine lost'],
]);

const endings = {
  completed: 'the update ends well',
  paused: 'the update is paused',
  'rolled back': 'the update is rolled back',
  'never ended': 'the update does not end',
};

function thenText(weakness: Weakness, { commands }: Mend, { held, comesUp }: StackResult): string {
  const { name, service, promise } = weakness;
  if (hidesOthers(weakness))
    return 'after' in comesUp ? `it runs after ${Math.round(comesUp.after)} s` : 'it comes up';
  if (name === 'two-writers') return 'the new program starts when the old one has ended';
  if (name === 'members-apart') return 'each copy can be found as soon as it runs';
  if (name === 'no-majority') return 'commands are taken while any one machine is off';
  if (promise === 'data') return 'it finds its data again';
  if (name === 'machine-tied')
    return commands.length > 0
      ? 'no machine without the directory is asked to run it'
      : 'it may run anywhere';
  const found = held.find((each) => each.service === service && each.group === groupOf.get(name));
  const { requests, update, backAfter } = found ?? {};
  const parts = [
    promise === 'change' && update !== undefined && endings[update],
    requests !== undefined &&
      (requests.lost === 0 ? 'no request fails' : `requests fail for ${seconds(requests.lostSeconds)}`),
    promise === 'back' && backAfter !== undefined && `it runs again after ${Math.round(backAfter)} s`,
  ].filter((part) => part !== false);
  return parts.length === 0 ? 'it holds' : parts.join(', ');
}
