// Warns about the labs whose properties never got a verdict. Until the program ends, it may still call `finish`.

import { listOf } from '../../lab/base/wording.ts';
import type { Properties } from '../../lab/properties/properties.ts';
import { masked } from '../../tools/io/hiding/masks.ts';
import { printError } from '../../tools/io/output.ts';
import { atProgramEnd } from '../../tools/io/program-end.ts';
import { atMost } from '../../tools/report/report.ts';

/** For each warning, the number of labs to which it applies. No lab is kept. */
const warnings = new Map<string, number>();
let isWatchingEnd = false;

const maxNamed = 3;
const maxWarnings = 10;

/**
 * @param creation an error whose first frame is the call of `createLab` or `clone`
 * @returns a function to call whenever the properties may have changed. It returns whether one is open
 */
export function watchVerdicts(properties: Properties, creation: Error): (isRunning: boolean) => boolean {
  let openCount = 0;
  let warning: string | undefined;
  return (isRunning) => {
    const open =
      isRunning && !properties.hasFailed ? properties.results.filter(({ isJudged }) => !isJudged) : [];
    if (open.length === openCount) return openCount > 0;
    openCount = open.length;
    if (warning !== undefined) count(warning, -1);
    warning =
      openCount === 0
        ? undefined
        : warningOf(
            open.map(({ text }) => JSON.stringify(text)),
            creation,
          );
    if (warning !== undefined) count(warning, 1);
    return openCount > 0;
  };
}

/** The file, line and column of a frame of an error's stack. */
export function placeOf({ stack = '' }: Error, frame = 0): string {
  return [...stack.matchAll(/^\s+at (?:.*? \()?(.*?)\)?$/gm)][frame]?.[1] ?? 'swarmlab';
}

function warningOf(properties: readonly string[], creation: Error): string {
  const place = placeOf(creation);
  return masked(`${place}: ${listOf(properties, maxNamed)} got no verdict: end the test with lab.finish()`);
}

function count(warning: string, change: 1 | -1): void {
  if (!isWatchingEnd) atProgramEnd(warn);
  isWatchingEnd = true;
  const labs = (warnings.get(warning) ?? 0) + change;
  if (labs > 0) warnings.set(warning, labs);
  else warnings.delete(warning);
}

function warn(): void {
  for (const text of atMost(maxWarnings, [...warnings.keys()])) printError(`swarmlab: warning: ${text}`);
  warnings.clear();
}
