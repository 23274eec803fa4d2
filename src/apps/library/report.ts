// The report in the error of a created lab: the cause, the faults in force and the last steps. It simulates no future,
// because fast-check provokes hundreds of failures while it shrinks. So an outage has only its phases so far.

import { groupsOf } from '../../lab/base/groups.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { formatTime } from '../../lab/base/time.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { msg, render } from '../../lab/explain/catalogue/message.ts';
import { causeText } from '../../lab/explain/cause-text.ts';
import { stillInForce } from '../../lab/explain/origins/faults-in-force.ts';
import { phaseLines, secondsText } from '../../lab/explain/phase-text.ts';
import { replayPhases } from '../../lab/explain/replay.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeAmong, causeOf } from '../../lab/observe/cause/cause-of.ts';
import { namesRead } from '../../lab/observe/cause/reads.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import { serviceNames } from '../../lab/observe/views.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { currentQuestion } from '../../lab/properties/question.ts';
import type { ProbedCondition } from '../../lab/properties/stated-property.ts';
import { harmText, racesMetIn } from '../../lab/session/races.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { isRestarting } from '../../simulation/faults/actions.ts';
import { faultText, isFault } from '../../simulation/faults/records.ts';
import { races } from '../../simulation/model/races.ts';
import { masked } from '../../tools/io/hiding/masks.ts';
import { atMost, listRows, type Row, row } from '../../tools/report/report.ts';
import { entryText } from '../../tools/report/text.ts';
import { stepErrorText } from '../../tools/run/optional-step.ts';
import { openOutageOf, violationCause } from '../../tools/run/violation-causes.ts';

const maxFaults = 6;
const maxSteps = 3;
const maxServices = 3;
const maxMachines = 8;

/**
 * Call it at the moment of the failure.
 * @param setupLength the number of journal entries that have formed the swarm
 */
export function labReport(swarm: Swarm, setupLength: number, causes: readonly Row[]): string {
  const faults = faultTexts(swarm);
  const harms = racesMetIn(swarm).filter(
    ({ name, isHarmful }) => isHarmful && races[name].harmLasts !== 'briefly',
  );
  const rows = [
    ...causes,
    ...listRows('race', harms.slice(-maxServices).map(harmText)),
    ...listRows('fault', faults.length === 0 ? ['none is in force'] : atMost(maxFaults, faults)),
    ...listRows('after', lastSteps(swarm, setupLength)),
  ];
  // Values are masked before a line break can split them.
  return entryText({ title: '', rows: rows.map((each) => ({ ...each, text: masked(each.text) })) }).replace(
    /^ *\n/,
    '',
  );
}

/** Docker's message explains a failed command, except for a lost quorum. */
export function quorumRows(swarm: Swarm): readonly Row[] {
  const cause = quorumCause(swarm);
  return row('state', cause && sentencesOf(cause));
}

/**
 * @param probed the condition that was not met, if it is known
 * @param causeOfCondition default: its present cause
 * @param failure the violation, if it is that of a property
 */
export function causeRows(
  session: Session,
  probed: ProbedCondition | undefined,
  causeOfCondition = (known: ProbedCondition): Cause | undefined => violationCause({}, known, session),
  failure?: PropertyFailure,
): readonly Row[] {
  const { swarm } = session;
  try {
    const reads = probed === undefined ? namesRead(swarm.world) : (probed.probe.reads?.() ?? []);
    const cause = probed?.condition === undefined ? causeOfReads(swarm, reads) : causeOfCondition(probed);
    if (cause !== undefined && cause.kind !== 'unknown') {
      const outage = failure && probed ? outageLines(session, failure, probed) : [];
      return [...row('why', sentencesOf(cause, outage.length > 0)), ...listRows('outage', outage)];
    }
    // Nothing ties the state of a service to the failure, so it is not given as the reason.
    const services = serviceNames(swarm);
    const read = services.filter((name) => reads.includes(name) || name === cause?.service.spec.name);
    const trouble = causeAmong(swarm, services);
    const placements = read.slice(0, maxServices).map((name) => placementText(swarm, name));
    return listRows('state', placements.concat(trouble ? sentencesOf(trouble) : []));
  } catch (error) {
    return row('note', stepErrorText('explain the failure', error));
  }
}

function outageLines(
  session: Session,
  failure: PropertyFailure,
  { probe }: ProbedCondition,
): readonly string[] {
  const from = openOutageOf(session, failure)?.from;
  const result = session.properties.results.findLast(({ text }) => text === failure.property);
  const question = result && currentQuestion({ result, probe }, session);
  const outage = question && from !== undefined && replayPhases(session.swarm.world, question, from);
  return outage ? [`${secondsText(Math.round(outage.seconds))} so far`, ...phaseLines(outage.phases)] : [];
}

/** A function does not say whether it has an upper bound. While a service has extra containers, they are the cause. */
function causeOfReads(swarm: Swarm, names: readonly string[]): Cause | undefined {
  const cause = causeAmong(swarm, names);
  if (cause?.kind !== 'updating' || cause.running <= cause.wanted) return cause;
  return causeOf(swarm, { service: cause.service.spec.name, about: 'surplus' });
}

/** Such as `web runs 3 containers: 2 on worker1 and 1 on worker2.` */
function placementText(swarm: Swarm, service: string): string {
  const containers = ContainerTracker.of(swarm).list(service);
  const places = groupsOf(containers, ({ machine }) => machine)
    .toSorted((a, b) => b.length - a.length)
    .map((group) => `${group.length} on ${group[0].machine}`);
  const cause = causeOf(swarm, { service });
  const where = places.length > 0 ? `: ${listOf(places, maxMachines)}` : '';
  const history = cause?.kind === 'replaced' ? ` ${sentencesOf(cause)}` : '';
  return `${service} runs ${count(containers.length, 'container')}${where}.${history}`;
}

function sentencesOf(cause: Cause, hasPhases = false): string {
  const { line, details } = causeText(cause, hasPhases);
  return render(msg('sentences', [line, ...details]), english);
}

function faultTexts(swarm: Swarm): readonly string[] {
  const { world, machines, isRegistryDown } = swarm;
  const faults = world.journal.flatMap(({ at, input }) =>
    input.kind === 'fault' && isFault(input.fault) && at <= world.now
      ? { at, fault: input.fault, isHit: true }
      : [],
  );
  const drained =
    swarm
      .state()
      ?.list('node')
      .filter(({ spec }) => spec.availability === 'drain') ?? [];
  return [
    ...stillInForce(faults, world).map(({ at, fault }) => `${faultText(fault)} at ${formatTime(at)}`),
    ...machines.flatMap(({ name }) => (isRestarting(swarm, name) ? `${name} is restarting` : [])),
    ...drained.map(({ id, description }) => `${description?.hostname ?? id} is drained`),
    ...(isRegistryDown ? ['the registry is down'] : []),
  ];
}

/** The last commands, faults and repairs, oldest first. */
function lastSteps({ world }: Swarm, setupLength: number): readonly string[] {
  const steps: { readonly at: number; readonly text: string }[] = [];
  for (const { at, input, sender } of world.journal.slice(setupLength).reverse()) {
    const text =
      input.kind === 'fault' && isFault(input.fault)
        ? faultText(input.fault)
        : sender?.words.map(quoted).join(' ');
    if (text === undefined || at > world.now || sender?.words[1] === 'property') continue;
    // A command has an entry for each of its requests.
    if (steps[0]?.text === text) steps.shift();
    if (steps.length === maxSteps) break;
    steps.unshift({ at, text });
  }
  return steps.map(({ at, text }) => `${formatTime(at)} ${text}`);
}
