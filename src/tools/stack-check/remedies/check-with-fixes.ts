// Checks a stack and proposes a fix for each finding. Every proposed fix is verified by another check.
// A finding is a reported problem. If several services share its cause, it has one occurrence for each of
// them. Fixes are searched for each occurrence, and then merged.

import { openStack, type StackFile, sourcesOf } from '../../project/load/stack-file.ts';
import { type CheckSettings, checkStack } from '../check.ts';
import { type Finding, occurrences } from '../finding.ts';
import type { StackResult } from '../result.ts';
import { asCommands, fixedFiles, remediesOfFinding, withFixesApplied } from './apply.ts';
import { withFixes } from './find-fixes.ts';
import { combined, type FindingWithFix, type ResultWithFixes, type StackRemedy } from './fixed-result.ts';

/** Limits a search to what a short report needs. */
export interface FixLimits {
  readonly findings: readonly Finding[];
  /** No round starts after this many simulated events. */
  readonly events: number;
  readonly onExhausted: () => void;
}

/** @param result what `checkStack` returned for the same files and settings */
export async function fixStack(
  stacks: StackFile | readonly StackFile[],
  result: StackResult,
  settings: CheckSettings,
  limits?: FixLimits,
): Promise<ResultWithFixes> {
  const files = [stacks].flat();
  const openStacks = files.map(openStack);
  const machines = settings.cluster ?? { managers: result.managers, workers: result.workers };
  const wanted = occurrences(limits?.findings ?? result.findings);
  const skipped = occurrences(result.findings).filter((each) => !wanted.includes(each));
  const needsOneMachine = occurrences(result.findings).some(({ guesses }) =>
    guesses.some(({ message }) => message.id === 'oneMachine'),
  );
  let events = 0;
  const onResult: CheckSettings['onResult'] = (trial, setting) => {
    events += trial.observed.events;
    settings.onResult?.(trial, setting);
  };
  const { findings: fixedOccurrences, fixes: allFixes } = await withFixes(result, {
    isExhausted: () => {
      if (limits === undefined || events < limits.events) return false;
      limits.onExhausted();
      return true;
    },
    candidates: (finding, current) =>
      skipped.includes(finding) ? [] : remediesOfFinding(finding, current, machines, openStacks),
    recheck: (fixes, groups) => {
      const [edited, swarm] = withFixesApplied(files, settings, machines, fixes);
      const alsoOnOneMachine = result.alsoOnOneMachine === true && (groups === undefined || needsOneMachine);
      return checkStack(edited, {
        ...settings,
        ...swarm,
        alsoOnOneMachine,
        onResult,
        ...(groups && { groups }),
      });
    },
  });
  // Without a file, the fixes are docker commands.
  const shownFixes = new Map(
    distinctFixes(fixedOccurrences).map((fix) => [fix, files.length > 0 ? fix : asCommands(fix)]),
  );
  return {
    ...result,
    findings: regrouped(
      result,
      fixedOccurrences.map((each) =>
        each.fix ? { ...each, fix: shownFixes.get(each.fix) ?? each.fix } : each,
      ),
    ),
    allFixes,
    ...fixedTexts(fixedFiles(files, allFixes)),
  };
}

/** The result if the search for fixes has failed. */
export function withoutFixes(stacks: StackFile | readonly StackFile[], result: StackResult): ResultWithFixes {
  return { ...result, ...fixedTexts([stacks].flat()) };
}

function fixedTexts(files: readonly StackFile[]): Pick<ResultWithFixes, 'fixedText' | 'fixedOverrides'> {
  const [fixedText = '', ...fixedOverrides] = files.flatMap(sourcesOf).map(({ text }) => text);
  return { fixedText, ...(fixedOverrides.length > 0 && { fixedOverrides }) };
}

function distinctFixes(findings: readonly FindingWithFix[]): readonly StackRemedy[] {
  return [...new Set(findings.flatMap(({ fix }) => fix ?? []))];
}

/**
 * Gives each finding the fixes of all of its services. `holds` describes the behaviour with the fix, and
 * `advice` is an unverified suggestion for a service without a fix.
 * @param fixed one for each occurrence of the findings
 */
function regrouped({ findings }: StackResult, fixed: readonly FindingWithFix[]): readonly FindingWithFix[] {
  const all = occurrences(findings);
  return findings.map((finding) => {
    const ofFinding = occurrences([finding]).flatMap((each) => fixed[all.indexOf(each)] ?? []);
    const [fix, ...others] = distinctFixes(ofFinding);
    const withoutFix = ofFinding.filter(({ fix }) => fix === undefined);
    const { holds, holdsMessage } = ofFinding.find((each) => each.holds !== undefined) ?? {};
    const { advice, adviceMessage } = withoutFix.find((each) => each.advice !== undefined) ?? {};
    return {
      ...finding,
      ...(fix && {
        fix: others.length === 0 ? fix : combined(fix, ...others),
        unfixed: [...new Set(withoutFix.map(({ service }) => service))],
      }),
      ...(holds !== undefined && holdsMessage && { holds, holdsMessage }),
      ...(advice !== undefined && adviceMessage && { advice, adviceMessage }),
    };
  });
}
