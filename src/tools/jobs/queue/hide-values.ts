// Keeps possible secrets out of the jobs (batches of runs) that go to a queue of workers. The values of a
// project's variables that may be secret are called hidden. Jobs get the `shown` project instead of the
// `real` one, with a placeholder for each hidden value (project/load/shown-values.ts).

import { UsageError } from '../../../lab/base/failure.ts';
import { listOf } from '../../../lab/base/wording.ts';
import { Session } from '../../../lab/session/session.ts';
import { second } from '../../../simulation/model/duration.ts';
import { masked } from '../../io/hiding/masks.ts';
import { withShownValues } from '../../project/hide-values.ts';
import type { Project } from '../../project/project.ts';
import { Deployments } from '../../project/workload.ts';
import type { Work } from '../job.ts';

type JobOf = Work<unknown>['jobOf'];
type Texts = readonly (readonly [path: string, text: string])[];

/** Long enough for a health check with Docker's defaults to fail. */
const comparedTime = 120 * second;

/** @throws UsageError if hiding the values changes behaviour, so that workers would test another system */
export function withoutHiddenValues(jobOf: JobOf): JobOf {
  const { project: real, set = [] } = jobOf([]).spec;
  const secret = set.find((text) => masked(text) !== text);
  if (secret !== undefined)
    throw new UsageError(`--queue: jobs do not carry the hidden value of --set ${secret}: use --shard`);
  if (real === undefined) return jobOf;
  const shown = withShownValues(real);
  const hidden = changedVariables(real, shown);
  if (hidden.length === 0) return jobOf;
  if (behaviourOf(real) !== behaviourOf(shown))
    throw new UsageError(
      `--queue: jobs do not carry the values of ${listOf(hidden, 5)}, and the project behaves differently without them: use --shard, or write what is no secret into the stack file`,
    );
  const stacks = shown.stacks.map((stack) => ({
    ...stack,
    ...(stack.realFiles && { realFiles: maskedTexts(stack.realFiles) }),
  }));
  return (runs) => {
    const { spec, files, ...rest } = jobOf(runs);
    const project = { ...shown, stacks };
    return { spec: { ...spec, project }, files: { ...files, texts: maskedTexts(files.texts) }, ...rest };
  };
}

function changedVariables(real: Project, shown: Project): readonly string[] {
  const names = real.stacks.flatMap(({ env }, i) => {
    const values = new Map(shown.stacks[i]?.env);
    return env.filter(([name, value]) => values.get(name) !== value).map(([name]) => name);
  });
  return [...new Set(names)];
}

/** A fingerprint of the project: its deployment, default properties, and event count without faults. */
function behaviourOf(project: Project): string {
  const deployments = new Deployments(project);
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  deployments.enter(session, [], true);
  const { world } = session.swarm;
  world.runUntil(world.now + comparedTime);
  return masked(JSON.stringify([session.plan, deployments.defaultProperties(), world.handled]), 'project');
}

function maskedTexts(texts: Texts): Texts {
  return texts.map(([path, text]) => [path, masked(text, 'project')]);
}
