// Checks a stack and proposes a fix for each finding. Every proposed fix is verified by another check.

import type { ClusterRequest } from '../../../lab/setup/cluster.ts';
import { openStack, type StackFile, sourcesOf } from '../../project/load/stack-file.ts';
import { type CheckSettings, checkStack, checkSwarm } from '../check.ts';
import { occurrences } from '../finding.ts';
import type { StackResult } from '../result.ts';
import {
  asCommands,
  fixedFiles,
  fixedSwarm,
  fixLines,
  promoted,
  stackCandidates,
  swarmCandidates,
} from './apply.ts';
import { withFixes } from './find-fixes.ts';
import { combined, type FindingWithFix, type Fix, type ResultWithFixes } from './fixed-result.ts';

/** @param result of `checkStack` with the same file and settings */
export async function fixStack(
  stacks: StackFile | readonly StackFile[],
  result: StackResult,
  settings: CheckSettings,
): Promise<ResultWithFixes> {
  const files = [stacks].flat();
  const open = files.map(openStack);
  const machines = settings.cluster ?? { managers: result.managers, workers: result.workers };
  const fixed = await withFixes(result, {
    candidates: (finding, current) => stackCandidates(finding, current, machines, open),
    recheck: (fixes, groups) =>
      checkStack(fixedFiles(files, fixes), {
        ...settings,
        ...fixedSwarm(machines, fixes, settings.cluster !== undefined),
        ...(groups && { groups }),
      }),
  });
  const [fixedText = '', ...fixedOverrides] = fixedFiles(files, distinctFixes(fixed))
    .flatMap(sourcesOf)
    .map(({ text }) => text);
  return {
    ...result,
    findings: regrouped(result, fixed),
    fixedText,
    ...(fixedOverrides.length > 0 && { fixedOverrides }),
  };
}

function distinctFixes(findings: readonly FindingWithFix[]): readonly Fix[] {
  return [...new Set(findings.flatMap(({ fix }) => fix ?? []))];
}

/**
 * Gives each finding the fixes of all of its services.
 * @param fixed one for each occurrence of the findings
 */
function regrouped({ findings }: StackResult, fixed: readonly FindingWithFix[]): readonly FindingWithFix[] {
  const all = occurrences(findings);
  return findings.map((finding) => {
    const own = occurrences([finding]).flatMap((each) => fixed[all.indexOf(each)] ?? []);
    const [fix, ...others] = distinctFixes(own);
    const open = own.filter(({ fix }) => fix === undefined);
    const { holds, holdsMessage } = own.find((each) => each.holds !== undefined) ?? {};
    const { advice, adviceMessage } = open.find((each) => each.advice !== undefined) ?? {};
    return {
      ...finding,
      ...(fix && {
        fix: others.length === 0 ? fix : combined(fix, ...others),
        unfixed: [...new Set(open.map(({ service }) => service))],
      }),
      ...(holds !== undefined && holdsMessage && { holds, holdsMessage }),
      ...(advice !== undefined && adviceMessage && { advice, adviceMessage }),
    };
  });
}

/**
 * The fixes for the services of an existing swarm. There is no stack file, so they are docker commands.
 * @param result of `checkSwarm` with the same cluster and settings
 */
export async function fixSwarm(
  cluster: ClusterRequest,
  result: StackResult,
  settings: CheckSettings,
): Promise<ResultWithFixes> {
  const fixed = await withFixes(result, {
    candidates: (finding, current) => swarmCandidates(finding, current, cluster),
    recheck: (fixes, groups) =>
      checkSwarm(promoted(cluster, fixes), { ...settings, ...(groups && { groups }) }, fixLines(fixes)),
  });
  const commands = new Map(distinctFixes(fixed).map((fix) => [fix, asCommands(fix)]));
  return {
    ...result,
    findings: regrouped(
      result,
      fixed.map((each) => (each.fix ? { ...each, fix: commands.get(each.fix) ?? each.fix } : each)),
    ),
    fixedText: '',
  };
}
