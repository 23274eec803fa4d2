// Builds the report in the errors of `createLab`: the cause, the faults in force and the last steps. It does not
// simulate beyond the failure, because fast-check provokes hundreds of failures while it shrinks. So it describes an
// outage only up to the present.

import { budgetOf } from '../../lab/base/event-budget.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { formatTime } from '../../lab/base/time.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { msg, render } from '../../lab/explain/catalogue/message.ts';
import { causeText } from '../../lab/explain/cause-text.ts';
import { stillInForce } from '../../lab/explain/origins/faults-in-force.ts';
import { phaseLines, secondsText } from '../../lab/explain/phase-text.ts';
import { replayPhases } from '../../lab/explain/replay.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeAmong, causeOf } from '../../lab/observe/cause/cause-of.ts';
import { withPastLoss } from '../../lab/observe/cause/outages.ts';
import { namesRead } from '../../lab/observe/cause/reads.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import type { OutagePhases } from '../../lab/observe/outages/phases.ts';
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
import { placementTexts } from '../../tools/report/placements.ts';
import { atMost, listRows, type Row, row } from '../../tools/report/report.ts';
import { entryText } from '../../tools/report/text.ts';
import { stepErrorText } from '../../tools/run/optional-step.ts';
import { openOutageOf, violationCause } from '../../tools/run/violation-causes.ts';

const maxFaults = 6;
const maxSteps = 3;
const maxServices = 3;

/**
 * Call it at the moment of the failure.
 * @param setupLength the number of inputs in the world's journal that only set up the swarm
 */
export function labReport(swarm: Swarm, setupLength: number, causes: readonly Row[]): string {
  const faults = faultTexts(swarm);
  const harms = racesMetIn(swarm).filter(({ name, isHarmful }) => isHarmful && !races[name].isHarmBrief);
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

/** A row that explains a lost quorum, if there is one. Docker's own message explains other failed commands. */
export function quorumRows(swarm: Swarm): readonly Row[] {
  const cause = quorumCause(swarm);
  return row('state', cause && sentencesOf(cause));
}

/**
 * The rows that explain a failure. If its cause is unknown, they describe the state of the services instead.
 * @param probed the condition that was not met, if it is known
 * @param causeOfCondition finds the cause of that condition. Default: its cause at present
 * @param failure the violation, if a property has failed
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
      const outage = outageLines(failure && probed && outageSoFar(session, failure, probed));
      return [
        ...row('why', sentencesOf(withPastLoss(swarm, cause), outage.length > 0)),
        ...listRows('outage', outage),
      ];
    }
    // No cause is known. Label the state of the services as `state`, not as `why`, because it may be unrelated.
    const services = serviceNames(swarm);
    const read = services.filter((name) => reads.includes(name) || name === cause?.service.spec.name);
    const trouble = causeAmong(swarm, services);
    const { now } = swarm.world;
    const placements = placementTexts(
      swarm.world,
      read,
      (failure && openOutageOf(session, failure)?.from) ?? now,
      now,
    );
    const replaced = read
      .map((service) => causeOf(swarm, { service }))
      .find((each) => each?.kind === 'replaced');
    return listRows(
      'state',
      placements.concat([replaced, trouble].flatMap((each) => (each ? sentencesOf(each) : []))),
    );
  } catch (error) {
    return row('note', stepErrorText('explain the failure', error));
  }
}

/**
 * The phases of the violation's outage up to the present. Undefined if it has no outage or a short one, or if the
 * run is too long to replay.
 * @internal
 */
export function outageSoFar(
  session: Session,
  failure: PropertyFailure,
  { probe }: ProbedCondition,
): OutagePhases | undefined {
  const from = openOutageOf(session, failure)?.from;
  const result = session.properties.results.findLast(({ text }) => text === failure.property);
  const question = result && currentQuestion({ result, probe }, session);
  const { world } = session.swarm;
  if (!question || from === undefined || world.handled > budgetOf(world).ofStep) return undefined;
  return replayPhases(world, question, from);
}

function outageLines(outage: OutagePhases | undefined): readonly string[] {
  // Round to whole seconds, because a violation is detected just after the property's limit.
  const seconds = Math.round(outage?.seconds ?? 0);
  return outage ? [`${secondsText(seconds)} so far`, ...phaseLines({ ...outage, seconds })] : [];
}

/**
 * The cause for a condition that is a function, among the services that it has read. The function may check an upper
 * bound, so if an updating service has extra containers, those are reported as the cause.
 */
function causeOfReads(swarm: Swarm, names: readonly string[]): Cause | undefined {
  const cause = causeAmong(swarm, names);
  if (cause?.kind !== 'updating' || cause.running <= cause.wanted) return cause;
  return causeOf(swarm, { service: cause.service.spec.name, about: 'surplus' });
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
