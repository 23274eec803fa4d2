// Builds the caveats about what a workload (a script or scenario) has left unchecked. Properties have their own.

import { listOf } from '../../lab/base/wording.ts';
import { isYetToComplete, jobProgress } from '../../lab/observe/converged.ts';
import { servicePrograms } from '../../lab/observe/programs.ts';
import { isSetToFail, sleepsBeforeExit } from '../../lab/observe/quiescence.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import { boundsOf } from '../../lab/properties/bounds.ts';
import type { PropertyCaveat } from '../../lab/properties/result.ts';
import { loopLength } from '../../lab/properties/service-history.ts';
import type { Session } from '../../lab/session/session.ts';
import { isJob } from '../../simulation/model/job.ts';
import type { Task } from '../../simulation/model/objects.ts';
import { TaskState } from '../../simulation/model/state.ts';
import { missedAssertions } from '../run/early-assertions.ts';
import type { TestRun } from '../run/test.ts';
import { lostData, needsIgnoredByRequests } from './ignored.ts';
import { servicesThatNeverRan } from './never-ran.ts';
import { hasChecks, sessionCaveats } from './unused-settings.ts';

export function workloadCaveats({
  session,
  hasUnfinishedJobs,
  failedDeploy,
}: TestRun): readonly PropertyCaveat[] {
  const caveats = [
    ...needsIgnoredByRequests(session),
    ...laterFailures(session),
    ...laterExits(session),
    ...stuckJobs(session),
    ...(hasChecks(session) ? servicesThatNeverRan(session) : []),
    ...sessionCaveats(session),
    ...assertionCaveats(session),
    // Report lost data here only without properties, because each property has this caveat itself.
    ...(session.properties.results.length === 0 ? lostData(session) : []),
  ];
  const { uncheckedFaults } = session.faults;
  if (uncheckedFaults !== undefined)
    caveats.push({
      id: 'unchecked-fault',
      text: `no assertion came after the fault "${uncheckedFaults}"`,
      remedy: 'wait for the fault before the last assertion, or state a property',
    });
  if (hasUnfinishedJobs && hasChecks(session))
    caveats.push({
      id: 'unfinished-job',
      text: 'the script ended before a background job, whose further commands and faults never came',
      remedy: 'add `wait`, or `kill` the job',
    });
  if (failedDeploy !== undefined)
    caveats.push({
      id: 'failed-deploy',
      text: `${failedDeploy.location}: \`docker stack deploy\` failed, and the script went on`,
      remedy: 'correct that error, or append "|| true" if the deploy may fail',
      fails: !failedDeploy.isTested && hasChecks(session),
    });
  return caveats;
}

function assertionCaveats(session: Session): readonly PropertyCaveat[] {
  const { unmet, unqualifiedReads } = session.properties.assertions.state;
  const caveats: PropertyCaveat[] = [];
  const missed = missedAssertions(session).map(({ text }) => JSON.stringify(text));
  if (missed.length > 0)
    caveats.push({
      id: 'unchecked-fault',
      text: `no fault came before the assertion${missed.length > 1 ? 's' : ''} ${listOf(missed, 2)}`,
      remedy:
        'put `lab faults begin`, or `lab.faults.begin()`, above an assertion, or below one that only checks the setup',
    });
  for (const name of unmet)
    caveats.push({
      id: 'caught-assertion',
      subject: name,
      text: `the assertion ${JSON.stringify(name)} failed, and the script caught its error`,
      remedy: 'throw the error again, or assert the opposite',
    });
  for (const [service, reads] of unqualifiedReads)
    if (reads > 0)
      caveats.push({
        id: 'stale-records',
        subject: service,
        text: `the test read a listing in which a task of ${service} on a lost machine counts as running`,
        remedy: `count what really runs, with the condition ${service}.running or lab.alive`,
      });
  return caveats;
}

/** A caveat for each service that is up only because the run ends before its containers fail. */
function laterFailures({ swarm }: Session): readonly PropertyCaveat[] {
  const state = swarm.state();
  if (state === undefined) return [];
  return state.list('service').flatMap(({ id, spec: { name, mode } }) => {
    if (isJob(mode) || servicePrograms(swarm.world).get(name)?.endsAfter !== undefined) return [];
    const running = ContainerTracker.of(swarm).list(name);
    if (!running.some(({ container, isHealthy }) => isHealthy && isSetToFail(container))) return [];
    const ended = state
      .tasksOfService(id)
      .filter(({ status }) => status.state === TaskState.Failed || status.state === TaskState.Complete);
    // No caveat is needed if the run has already shown that the service's tasks keep ending.
    if (ended.length >= loopLength) return [];
    return {
      id: 'ends-later',
      subject: name,
      text: `whether ${name} stays up: the run ended before a container that is set to exit or turn unhealthy`,
      remedy: `state "eventually converged ${name}"`,
    };
  });
}

/** A caveat for each service that a property needs, whose command will end, and which Swarm may not start again. */
function laterExits({ swarm, properties }: Session): readonly PropertyCaveat[] {
  const needing = properties.results.filter((result) => boundsOf(result).atLeast > 0);
  return (swarm.state()?.list('service') ?? []).flatMap(({ spec: { name, mode, task } }) => {
    if (isJob(mode) || servicePrograms(swarm.world).get(name)?.endsAfter !== undefined) return [];
    if ((task.restart?.condition ?? 'any') === 'any') return [];
    if (!needing.some(({ service = name }) => service === name)) return [];
    const running = ContainerTracker.of(swarm).list(name);
    if (!running.some(({ container }) => sleepsBeforeExit(container, swarm.world.now))) return [];
    return {
      id: 'ends-later',
      subject: name,
      text: `whether ${name} stays up: the run ended before the sleep in its command did`,
      remedy: 'wait until that sleep is over, or use `sleep infinity`',
    };
  });
}

/** A caveat for each job that no property is about, and that ends the run without a node or with only failures. */
function stuckJobs({ swarm, properties, subjects }: Session): readonly PropertyCaveat[] {
  const state = swarm.state();
  if (state === undefined || properties.results.length === 0) return [];
  const lacksNode = ({ nodeId, status }: Task): boolean =>
    nodeId === '' ? status.err !== '' : state.get('node', nodeId)?.status.state === 'down';
  return state.list('service').flatMap((job) => {
    const { name, mode } = job.spec;
    if (!isJob(mode) || subjects.state.described.has(name)) return [];
    if (properties.results.some(({ service }) => service === name)) return [];
    const tasks = state
      .tasksOfService(job.id)
      .filter(({ jobIteration }) => jobIteration === job.jobStatus?.iteration);
    const { isDone, complete } = jobProgress(job, tasks);
    if (isDone || ContainerTracker.of(swarm).count(name).total > 0) return [];
    const hasNoNode = tasks.filter(isYetToComplete).some(lacksNode);
    const failures = tasks.filter(({ status }) => status.state === TaskState.Failed).length;
    const keepsFailing = complete === 0 && failures >= loopLength;
    if (!hasNoNode && !keepsFailing) return [];
    return {
      id: 'unfinished-job',
      subject: name,
      text: `whether the job ${name} completes: a run ended while ${hasNoNode ? 'it had no working node' : 'it kept failing'}`,
      remedy: `state "eventually converged ${name}"`,
    };
  });
}
