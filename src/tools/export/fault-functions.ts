// The functions by which an exported script injects and repairs each kind of fault.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { type FaultKind, usualName } from '../../simulation/faults/kinds.ts';
import { declaration } from './words.ts';

/** An injection, and its repair unless the fault is over at once. */
type FaultFunctions = readonly [injection: string, repair?: string];

const power: FaultFunctions = ['crash', 'power_on'];
const links: FaultFunctions = ['block', 'unblock'];

/** No function can place a crash within a write, so there is none for `torn-write`. */
const faultFunctions: Readonly<Partial<Record<FaultKind, FaultFunctions>>> = {
  crash: power,
  restart: power,
  cut: ['isolate', 'heal'],
  pause: ['pause', 'resume'],
  partition: links,
  'one-way': links,
  reboot: ['reboot_machine'],
  'daemon-restart': ['restart_docker'],
  kill: ['kill'],
  registry: ['registry_down', 'registry_up'],
  drain: ['drain', 'activate'],
  clock: ['shift_clock', 'restore_clock'],
  'slow-link': ['slow_links', 'restore_links'],
  'lossy-link': ['lossy_links', 'restore_links'],
  'closed-port': ['close_overlay_port', 'open_overlay_port'],
  'slow-disk': ['slow_disk', 'restore_disk'],
};

/** The script has these itself, because docker commands are all that they need. */
const builtInFunctions: ReadonlySet<string> = new Set(['drain', 'activate', 'kill']);

/** @throws ScenarioFailure if there are none */
function functionsOf(kind: FaultKind): FaultFunctions {
  const functions = faultFunctions[kind];
  if (functions !== undefined) return functions;
  throw new ScenarioFailure(
    `the fault ${usualName(kind)} cannot be made on real machines: use another kind, such as crash`,
  );
}

/** The functions that the user has to write for these kinds. */
export function neededFor(kinds: readonly FaultKind[]): readonly string[] {
  return [...new Set(kinds.flatMap((kind) => functionsOf(kind)))].flatMap((name) =>
    name === undefined || builtInFunctions.has(name) ? [] : name,
  );
}

export function kindLine(kind: FaultKind): string {
  const [injection, repair = '-'] = functionsOf(kind);
  return declaration('kind', usualName(kind), injection, repair);
}
