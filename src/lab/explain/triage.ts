// Lists the subjects (services, nodes, `leader`, `request`) that have or had a problem, most urgent first.
// `lab explain` uses the list when it is asked about a stack or the whole swarm.

import { isJob } from '../../simulation/model/job.ts';
import type { Service } from '../../simulation/model/objects.ts';
import { compareStrings } from '../base/wording.ts';
import { silenceOf } from '../observe/cause/silence.ts';
import { desiredTaskCount } from '../observe/converged.ts';
import { requestsOf } from './network/recorded-requests.ts';
import { hasFailed } from './network/request.ts';
import { nodesHoldingRotation } from './nodes/root-rotation.ts';
import { currentOutage, servingCount } from './origins/availability.ts';
import { explainUndeployed } from './origins/remarks.ts';
import { electionCount } from './raft/election.ts';
import { hasQuorumLeader } from './raft/manager-reach.ts';
import { isSwarmSplit } from './raft/several-leaders.ts';
import type { RunRecord } from './record.ts';
import { lastOutageOf } from './services/hindsight.ts';
import { explainService } from './services/service.ts';
import { isFinishedOneShot } from './tasks/own-exit.ts';
import { recordedServices } from './unknown-subject.ts';

/** In the order of urgency. */
const concerns = ['lacks tasks', 'unwell', 'not deployed', 'noteworthy', 'finished'] as const;

type Concern = (typeof concerns)[number];

export function troubledServices(record: RunRecord, services: readonly Service[]): readonly string[] {
  return concerns.flatMap(byConcern(record, services));
}

export function troubledSubjects(record: RunRecord): readonly string[] {
  if (!hasQuorumLeader(record) || isSwarmSplit(record)) return ['leader'];
  const state = record.state();
  const servicesWith = byConcern(record, state?.list('service') ?? []);
  const unavailable = (state?.list('node') ?? [])
    .map(({ id }) => record.nodeName(id))
    .filter((host) => record.world.hostNames().includes(host) && currentOutage(record, host) !== undefined);
  const onceDown = record
    .changesOf('node')
    .filter(({ event }) => event.action === 'update' && event.after.status.state === 'down')
    .map(({ event }) => record.nodeName(event.id));
  // A node without a name, and the old entry of a machine that has joined again, are known only by their IDs.
  const awaitedByRotation = nodesHoldingRotation(record).map(({ id }) =>
    record.nodeId(record.nodeName(id)) === id ? record.nodeName(id) : id,
  );
  const forgotten = recordedServices(record)
    .filter(({ id }) => state?.get('service', id) === undefined && servingCount(record, id) > 0)
    .map(({ spec }) => spec.name);
  const paused = record.standalone.all.flatMap(({ container, transitions }) =>
    container.paused !== undefined && transitions.at(-1)?.phase === 'running' ? container.config.name : [],
  );
  const subjects = [
    ...servicesWith('lacks tasks'),
    ...servicesWith('unwell'),
    ...record.world.hostNames().filter((host) => silenceOf(record.swarm, host) !== undefined),
    ...unavailable.sort(compareStrings),
    ...paused,
    ...awaitedByRotation,
    ...forgotten,
    ...servicesWith('not deployed'),
    ...(requestsOf(record).some((request) => hasFailed(record, request)) ? ['request'] : []),
    ...servicesWith('noteworthy'),
    ...(electionCount(record) > 1 ? ['leader'] : []),
    ...onceDown.reverse(),
    ...servicesWith('finished'),
  ];
  return [...new Set(subjects)];
}

/** Returns a function that lists the names of the services with a concern, the one with the latest outage first. */
function byConcern(record: RunRecord, services: readonly Service[]): (wanted: Concern) => readonly string[] {
  const rated = services
    .map((service) => ({
      name: service.spec.name,
      concern: concernOf(record, service),
      recoveredAt: lastOutageOf(record, service)?.end.at ?? 0,
    }))
    .sort((a, b) => b.recoveredAt - a.recoveredAt || compareStrings(a.name, b.name));
  return (wanted) => rated.filter(({ concern }) => concern === wanted).map(({ name }) => name);
}

function concernOf(record: RunRecord, service: Service): Concern | undefined {
  if (isFinishedOneShot(record, service)) return 'finished';
  const state = record.state();
  if (
    state &&
    !isJob(service.spec.mode) &&
    servingCount(record, service.id) < desiredTaskCount(state, service)
  )
    return 'lacks tasks';
  const draft = explainService(record, service);
  const { isWell, isNoteworthy } = draft;
  if (isWell && explainUndeployed(record, service, draft) !== undefined) return 'not deployed';
  if (isNoteworthy) return 'noteworthy';
  return isWell ? undefined : 'unwell';
}
