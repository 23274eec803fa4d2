// Judges every service in every trial. A trial is one failure or operation, such as draining worker1, and its
// group is its kind. Each judge is a rule that returns a judgement: a violation, a reason why the service was
// not tested, or undefined if it passed. The result has two views of those judgements: the cells of the table
// (one for each service and trial group), and the findings (one for each service and cause).
//
// A service is not tested if there is nothing to test (`notApplicable`), if another finding prevents the test
// (`blocked`), or for any other `reason`. The `cause` of a violation is the path of a key in the stack file.

import { majority } from '../../../simulation/raft/quorum.ts';
import type { SettledSwarm } from '../../project/deploy/settle.ts';
import { findingNames } from '../../project/load/finding-records.ts';
import { memoryKillOf } from '../../project/services/memory.ts';
import type { StackService } from '../../project/services/services.ts';
import { ownServices } from '../../project/services/services.ts';
import { isFailure } from '../../sweep/outcome.ts';
import { inEnglish, msg } from '../catalogue/message.ts';
import type { Finding } from '../finding.ts';
import { findingStaging } from '../grid/staging.ts';
import type { Cell, TrialGroup } from '../result.ts';
import type { TrialResult } from '../trials/strategy.ts';
import { startOf } from '../trials/workload.ts';
import { failingAddress } from './addresses.ts';
import { cellOf } from './cells.ts';
import { dataJudges, splitVolume } from './data.ts';
import { gradeOf } from './guesses.ts';
import { outOfMemory } from './memory.ts';
import { nameJudges } from './names.ts';
import { pathJudges } from './paths.ts';
import { wrongPort } from './ports.ts';
import { behindAssumedProxy, proxyJudges, staleAddresses, staticUpstream } from './proxy.ts';
import { recovery } from './recovery.ts';
import { replicaJudges } from './replicas.ts';
import { neverUp, startJudges } from './start.ts';
import { updateJudges } from './update.ts';
import {
  blocked,
  isViolation,
  type Judgement,
  notApplicable,
  type ServiceTrial,
  type Surroundings,
  type Untested,
  type Violation,
} from './violation.ts';

const judges: readonly ((subject: ServiceTrial) => Judgement)[] = [
  ...nameJudges,
  ...proxyJudges,
  wrongPort,
  ...startJudges,
  ...pathJudges,
  ...dataJudges,
  ...replicaJudges,
  ...updateJudges,
  recovery,
];

/** The longest tolerated time without a leader while one machine is off, in seconds. */
const maxLeaderless = 60;

/** One service, or the swarm itself, in one trial. */
interface JudgedTrial {
  readonly result: TrialResult;
  readonly judgements: readonly Judgement[];
  /** What the judges were given: the service and its observations. Absent if they did not run. */
  readonly subject?: ServiceTrial;
}

/** Findings that do not by themselves explain why an address fails without a fault. */
const notExplainingOutage: readonly string[] = ['machine-tied', 'container-name', 'ambiguous-name'];

/** The `service` of the cells and findings that concern the swarm itself. */
const wholeSwarm = '';

export interface Evaluation {
  readonly cells: readonly Cell[];
  /** Worst first. */
  readonly findings: readonly Finding[];
}

/**
 * @param base the deployed project, from which each trial starts
 * @param results the deployment and the trials, the likeliest failure first
 * @param swarm the number of machines and the user's settings
 */
export function evaluate(
  base: SettledSwarm,
  results: readonly TrialResult[],
  swarm: Surroundings,
): Evaluation {
  const groups = new Set<TrialGroup>(results.map(({ trial }) => trial.group));
  const judged = ownServices(base.services).map((service) => ({
    service,
    trials: mergeUpdateViolations(
      results
        .filter(({ trial }) => trial.judges?.includes(service.name) ?? true)
        .flatMap((result) =>
          result.trial.isRelease
            ? judgeRelease(service, result, base.services)
            : judgeService(service, result, base, swarm),
        ),
    ),
  }));
  const isDeployment = ({ result }: JudgedTrial): boolean => result.trial.group === 'deploy';
  // If a finding about a service already explains why its addresses fail, they get no finding of their own.
  const explained = new Set(
    judged.flatMap(({ service, trials }) =>
      trials
        .find(isDeployment)
        ?.judgements.some(
          (each) => isViolation(each) && each.concern !== 'data' && !notExplainingOutage.includes(each.name),
        )
        ? service.name
        : [],
    ),
  );
  const rows = [
    ...judged.map(({ service, trials }) => ({
      name: service.name,
      trials: trials.map((trial) =>
        isDeployment(trial) && trial.subject
          ? { ...trial, judgements: [...trial.judgements, failingAddress(service, trial.result, explained)] }
          : trial,
      ),
    })),
    {
      name: wholeSwarm,
      trials: results.map((result): JudgedTrial => ({ result, judgements: judgeSwarm(result, swarm) })),
    },
  ];
  const cells = rows.flatMap(({ name, trials }) =>
    [...groups].map((group) => {
      const inGroup = trials.filter(({ result }) => result.trial.group === group);
      return cellOf(
        name,
        group,
        inGroup.flatMap(({ judgements }) => judgements),
        inGroup.flatMap(({ subject }) => subject ?? []),
      );
    }),
  );
  const findings = rows.flatMap(({ name, trials }) => findingsOf(name, trials, base));
  return {
    cells,
    findings: findings.sort((a, b) => findingNames.indexOf(a.name) - findingNames.indexOf(b.name)),
  };
}

/** A release updates only the services that answer addresses. It tests whether their proxies keep up. */
function judgeRelease(
  service: StackService,
  result: TrialResult,
  all: readonly StackService[],
): readonly JudgedTrial[] {
  const violation =
    staticUpstream(service, result.observed.addresses, all) ??
    behindAssumedProxy(staleAddresses(service, result.observed.addresses), service, all);
  return violation === undefined ? [] : [{ result, judgements: [violation] }];
}

function judgeService(
  service: StackService,
  result: TrialResult,
  { services, failed, starved: behindFullIngress, session }: SettledSwarm,
  swarm: Surroundings,
): JudgedTrial {
  const { trial, observed } = result;
  const only = (judgement: Judgement): JudgedTrial => ({ result, judgements: [judgement] });
  const kill =
    trial.group === 'deploy'
      ? memoryKillOf(service, session.swarm)
      : observed.services.get(service.name)?.memoryKill;
  // Report only the kill. The other judges would report the resulting outage again, with a wrong cause.
  if (kill !== undefined) return only(outOfMemory(service, kill, services));
  const trouble = failed.get(service.name);
  if (trouble !== undefined)
    return only(trial.group === 'deploy' ? neverUp(service, trouble, swarm) : blocked(msg('neverUp')));
  if (behindFullIngress.has(service.name)) return only(blocked(msg('ingressFull')));
  const seen = observed.services.get(service.name);
  if (seen === undefined) {
    const isJudged = trial.group === 'deploy' && service.role === 'job';
    return only((isJudged && splitVolume({ service, all: services, swarm })) || whyNotObserved(service));
  }
  // Without a quorum no task is replaced, so the trial says nothing about the service.
  if (lostOnlyManager(result, swarm)) {
    // A service that runs elsewhere is judged in the trials that lose its own machines.
    const isElsewhere =
      trial.group === 'machine lost' && !service.hosts.some((host) => trial.touched.includes(host));
    return only(isElsewhere ? undefined : notApplicable(msg('onlyManagerLost')));
  }
  if (lostQuorum(result)) return only(blocked(msg('hadNoQuorum')));
  // No setting of a service helps if it must run on managers, as a global agent must. A note names the risk.
  if (seen.awaitsSilentManager)
    return only(trial.isRepeat ? undefined : { reason: msg('awaitsSilentManager') });
  const subject = {
    service,
    trial,
    seen,
    took: observed.took,
    others: observed.services,
    all: services,
    swarm,
  };
  return { result, subject, judgements: judges.map((each) => each(subject)) };
}

function whyNotObserved({ role, spec }: StackService): Untested {
  if (role === 'job') return notApplicable(msg('isJob'));
  if (spec.mode.kind !== 'global') return notApplicable(msg('noReplicas'));
  return spec.task.placement.constraints.some((each) => each.includes('node.platform.'))
    ? notApplicable(msg('noPlatform'))
    : { reason: msg('noMachine') };
}

function lostQuorum({ trial, observed: { leaderless } }: TrialResult): boolean {
  return trial.group === 'power cut' || trial.group === 'engine restart'
    ? leaderless === Number.POSITIVE_INFINITY
    : leaderless > maxLeaderless;
}

/**
 * Whether the trial lost the only manager. A user who sets one manager expects that, so it is not a finding.
 * It remains a finding in an imported swarm (`isReal`), in a trial of `--survive` (`asked for`), and after a
 * power cut, from which the manager must recover.
 */
function lostOnlyManager(result: TrialResult, { managers, isReal }: Surroundings): boolean {
  const { group } = result.trial;
  return managers === 1 && !isReal && group !== 'asked for' && group !== 'power cut' && lostQuorum(result);
}

/**
 * One setting, such as a missing health check, can both lose requests in a normal update (`update-loses`) and
 * let a bad image replace every replica (`bad-image-spreads`). Reports the two as one violation, unless the
 * bad image spreads because of `failure_action: continue`, which needs its own fix.
 */
function mergeUpdateViolations(trials: readonly JudgedTrial[]): readonly JudgedTrial[] {
  const all = trials.flatMap(({ judgements }) => judgements.filter(isViolation));
  const loses = all.find(({ name }) => name === 'update-loses');
  const spreads = all.filter(
    ({ name, cause }) => name === 'bad-image-spreads' && !cause.includes('failure_action'),
  );
  const [first] = spreads;
  if (loses === undefined || first === undefined) return trials;
  const both = { ...loses, alsoBreaks: first.breaks };
  const rootOf = (judgement: Judgement): Judgement =>
    judgement === loses || spreads.some((each) => each === judgement) ? both : judgement;
  return trials.map((trial) => ({ ...trial, judgements: trial.judgements.map(rootOf) }));
}

function judgeSwarm(result: TrialResult, swarm: Surroundings): readonly Judgement[] {
  const { managers } = swarm;
  const properties = result.properties.flatMap((each): readonly Violation[] =>
    isFailure(each)
      ? [
          {
            name: 'promise-broken',
            concern: 'answers',
            property: each.property,
            breaks: msg('propertyViolated', each.property),
            why: each.cause,
            cause: [],
          },
        ]
      : [],
  );
  if (!lostQuorum(result) || lostOnlyManager(result, swarm)) return properties;
  const noMajority: Violation = {
    name: 'no-majority',
    concern: 'commands',
    breaks: msg('quorumLost'),
    why: msg('quorumSize', majority(managers), managers),
    cause: [],
  };
  return [...properties, noMajority];
}

/** One finding per cause. Its example is the first trial that shows it without a guess, else the first. */
function findingsOf(service: string, trials: readonly JudgedTrial[], base: SettledSwarm): readonly Finding[] {
  // A bad image and a lost leader complicate an update, so any other trial is the simpler example.
  const isCompound = ({ result: { trial } }: JudgedTrial): number => Number(/^bad|^leader/.test(trial.group));
  const findings = new Map<string, Finding>();
  for (const { result, judgements } of trials.toSorted((a, b) => isCompound(a) - isCompound(b))) {
    for (const violation of judgements.filter(isViolation)) {
      const key = keyOf(violation);
      const earlier = findings.get(key);
      const current = findingOf(violation, service, result, base);
      const isMoreCertain = earlier?.severity === 'warning' && current.severity === 'error';
      const best = earlier === undefined || isMoreCertain ? current : earlier;
      const shownIn = [
        ...(earlier ? [earlier.messages.when, ...earlier.messages.also] : []),
        result.trial.message,
      ];
      const others = new Map(shownIn.map((message) => [inEnglish(message), message]));
      others.delete(best.try);
      findings.set(key, {
        ...best,
        also: [...others.keys()],
        messages: { ...best.messages, also: [...others.values()] },
      });
    }
  }
  return [...findings.values()];
}

/** Violations with one key are one finding. */
function keyOf({ name, breaks, cause }: Violation): string {
  if (name === 'promise-broken') return inEnglish(breaks);
  return name === 'never-back' && cause.includes('condition') ? `${name} by its condition` : name;
}

function findingOf(
  { guesses = [], ...violation }: Violation,
  service: string,
  result: TrialResult,
  base: SettledSwarm,
): Finding {
  const { trial, observed } = result;
  const { breaks, alsoBreaks, why } = violation;
  return {
    ...violation,
    breaks: inEnglish(breaks),
    alsoBreaks: alsoBreaks && inEnglish(alsoBreaks),
    why: inEnglish(why),
    ...gradeOf(guesses),
    service,
    when: trial.name,
    try: trial.name,
    plan: observed.plan,
    trialStart: startOf(observed),
    staging: findingStaging(violation, service, result, base),
    also: [],
    sameCause: [],
    messages: { breaks, alsoBreaks, when: trial.message, why, also: [] },
  };
}
