// Whether everything runs and answers again after a failure, where there is a place for it.

import type { Seen } from '../observer.ts';
import type { TryGroup, Weakness } from '../result.ts';
import { type Case, type Finding, firstWhere, type Tried, weaknessOf } from './trial-result.ts';

/** One copy may be silent for so long: seconds. */
const patience = 120;
/** What several copies may lose with one machine, in seconds of requests. */
const bearable = 10;

const failures: readonly TryGroup[] = [
  'machine drained',
  'machine lost',
  'power cut',
  'rebooted',
  'asked for',
];

export function judgeBack(one: Case): readonly Weakness[] {
  const shown = firstWhere(
    one,
    failures,
    (seen, tried) => staysAway(one, seen, tried) ?? silenced(one, seen, tried),
  );
  return shown === undefined ? [] : [weaknessOf(one, shown)];
}

function staysAway({ member }: Case, { lack }: Seen, { tried }: Tried): Finding | undefined {
  // Who wants no restart gets none.
  if (lack === undefined || member.spec.task.restart?.condition === 'none') return undefined;
  const { name, spec, data, directories } = member;
  const { rejected, waiting, isSilent } = lack;
  const missing = /bind source path does not exist: (\S+)/.exec(rejected.why)?.[1];
  if (missing !== undefined) {
    return {
      name: 'machine-tied',
      promise: 'back',
      breaks: `${name} is gone until ${tried.touched[0] ?? 'its machine'} is back`,
      why: `${missing} is a directory of ${tried.touched[0] ?? 'one machine'} alone, and every other machine rejects ${name}`,
    };
  }
  // Others answer: fewer copies for a while are a fact.
  const isServed = member.port === undefined ? waiting.copies < member.copies : !isSilent;
  if (waiting.copies > 0 && isServed) return undefined;
  if (/scheduling constraints/.test(waiting.why)) {
    const pin = spec.task.placement.constraints.find((each) => /node\.(?:hostname|id)\s*==/.test(each));
    // A pin that guards data is right, and a label may be on more machines than here.
    if (data.length > 0 || directories.length > 0 || pin === undefined) return undefined;
    return {
      name: 'machine-tied',
      promise: 'back',
      breaks: `${name} is gone until its machine is back`,
      why: `${pin} allows no other machine, and nothing of ${name} is bound to it`,
    };
  }
  if (/insufficient resources|max replicas/.test(waiting.why)) {
    return {
      name: 'no-room',
      promise: 'back',
      breaks: `${name} does not come back`,
      why: `no other machine has room for it: ${waiting.why}`,
    };
  }
  const { maxAttempts = 0 } = spec.task.restart ?? {};
  return {
    name: 'never-back',
    promise: 'back',
    breaks: `${name} does not run again`,
    why:
      maxAttempts > 0
        ? `its restart policy gives up after ${maxAttempts} attempts`
        : waiting.why || rejected.why || 'its copies do not stay up',
  };
}

/** Several copies do not help when they are all on the machine that goes. */
function silenced({ member }: Case, { requests, lack }: Seen, { tried }: Tried): Finding | undefined {
  const { name, copies } = member;
  if (requests === undefined || tried.group === 'power cut') return undefined;
  // A label may be on more machines than here.
  if (/scheduling constraints/.test(lack?.waiting.why ?? '')) return undefined;
  const isLong = copies > 1 ? requests.lostSeconds > bearable : requests.silence > patience;
  if (!isLong) return undefined;
  const breaks = `${name} is silent for ${Math.round(requests.silence)} s`;
  const [machine = ''] = tried.touched;
  const isAlone = tried.group === 'rebooted' || member.places.every((place) => place === machine);
  if (isAlone && copies > 1) {
    const why = `${copies === 2 ? 'both' : `all ${copies}`} copies run on ${machine}${tried.group === 'rebooted' ? ', and nothing spreads them again' : ''}`;
    return { name: 'one-machine', promise: 'answers', breaks, why, measured: requests };
  }
  const why = 'what is left of it does not answer for all';
  return { name: 'loss-silences', promise: 'answers', breaks, why, measured: requests };
}
