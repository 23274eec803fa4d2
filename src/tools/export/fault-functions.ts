// The functions by which an exported script injects and repairs each kind of fault.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import {
  type ExportFunctions,
  type FaultKind,
  faultKindRecords,
  usualName,
} from '../../simulation/faults/kinds.ts';
import { declaration } from './words.ts';

/** The script has these itself, because docker commands are all that they need. */
const builtInFunctions: ReadonlySet<string> = new Set(['drain', 'activate', 'kill']);

/** @throws ScenarioFailure if there are none */
export function functionsOf(kind: FaultKind): ExportFunctions {
  const functions = faultKindRecords[kind].exportFunctions;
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
