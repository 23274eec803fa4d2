// Adds the skipped stacks of a folder (project/load/skipped.ts) to the result of `swarmlab check`. An invalid stack
// becomes a finding, an untested stack a "not tested" cell of the table, and an unused stack a caveat.

import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import type { SkippedStack } from '../project/load/skipped.ts';
import type { OpenStack } from '../project/load/stack-file.ts';
import { serviceCalled, serviceNamesIn } from '../project/services/names.ts';
import type { StackService } from '../project/services/services.ts';
import { inEnglish, msg } from './catalogue/message.ts';
import type { Finding } from './finding.ts';
import { noStaging } from './grid/replay.ts';
import { acceptedGuess } from './judge/guesses.ts';
import type { Cell, StackCaveat } from './result.ts';

/** One finding for each invalid stack. Its `service` is the stack's name, and its plan is empty. */
export function skippedFindings(
  skipped: readonly SkippedStack[],
  cluster: ClusterRequest,
): readonly Finding[] {
  return skipped
    .filter(({ kind }) => kind === 'invalid')
    .map(({ stack, place, reason }) => {
      const messages = {
        breaks: msg('stackRejected', stack),
        when: msg('stackDeployed'),
        why: reason,
        also: [],
      };
      return {
        name: 'invalid-file',
        severity: 'error',
        service: stack,
        concern: 'back',
        ...place,
        breaks: inEnglish(messages.breaks),
        when: inEnglish(messages.when),
        why: inEnglish(reason),
        guesses: [],
        cause: [],
        try: 'deploy',
        plan: { swarmlab: 'plan', version: 1, seed: '1', cluster, lines: [] },
        trialStart: 0,
        staging: noStaging,
        also: [],
        sameCause: [],
        messages,
      };
    });
}

export function skippedCells(skipped: readonly SkippedStack[]): readonly Cell[] {
  return skipped.flatMap(({ stack: service, kind, reason }): readonly Cell[] => {
    if (kind === 'invalid')
      return [{ service, group: 'deploy', verdict: 'violated', findings: ['invalid-file'] }];
    if (kind === 'unused' || typeof reason === 'string') return [];
    return [
      {
        service,
        group: 'deploy',
        verdict: 'not tested',
        findings: [],
        reason: inEnglish(reason),
        reasonMessage: reason,
      },
    ];
  });
}

export function skippedCaveats(skipped: readonly SkippedStack[]): readonly StackCaveat[] {
  return skipped.flatMap(({ stack, kind, reason, chosen, alternatives }): readonly StackCaveat[] => {
    if (kind !== 'unused' || typeof reason === 'string') return [];
    const answer = chosen?.map(([name, paths]) => stackSetting(name, paths));
    return [
      {
        id: 'stack-left-out',
        kind: 'condition',
        subject: stack,
        text: inEnglish(reason),
        message: reason,
        ...(answer && { answer, alternatives }),
      },
    ];
  });
}

/** An entry under `stacks:` in `swarmlab.yml`. */
export function stackSetting(name: string, paths: readonly string[]) {
  return { at: ['stacks', name], value: paths.length > 1 ? paths : paths.join('') };
}

/** Lowers an error to a warning if the project's scripts never deploy the stack file of its service. */
export function asDeployed(
  finding: Finding,
  stacks: readonly OpenStack[],
  services: readonly StackService[],
): Finding {
  const service = services.find(({ name }) => name === finding.service);
  const stack = serviceCalled(finding.service, serviceNamesIn(stacks))?.stack;
  if (service === undefined || stack?.doubt !== 'undeployed' || finding.severity !== 'error') return finding;
  const message = msg('deployedAnyway', stack.path ?? stack.stack);
  const guesses = acceptedGuess(service, finding.name, message, 'this file is not deployed');
  return { ...finding, severity: 'warning', guesses, assumes: inEnglish(message) };
}
