// Searches for the smallest safe fix of each finding. In each round every service tries one remedy, and
// only the affected trials run, so the number of rounds does not grow with the number of services. The chosen
// fixes are then confirmed together, in all trials, and the fix of each finding alone (sufficient.ts).
// A *remedy* is a change to try, and a *fix* a remedy that has passed. A *pin* is a remedy that ties a service to the
// machine with its data, by a node label. A finding about the swarm as a whole has the service `''`.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { inEnglish, msg } from '../catalogue/message.ts';
import { type Finding, occurrences } from '../finding.ts';
import type { Cell, StackResult, TrialGroup } from '../result.ts';
import { affectedGroups, harmsData, isFixed, isSame, staysWithoutQuorum, worseCells } from './compare.ts';
import { combined, type FindingWithFix, fileRemedy, type StackRemedy } from './fixed-result.ts';
import { longerOutages, outageTradeOff, prohibitsFix } from './outages.ts';
import { outcomeText } from './outcome.ts';
import { adviceFor } from './remedies.ts';
import { brokenRule } from './rules.ts';
import { type Checks, shortestPrefix } from './shortest-prefix.ts';
import { sufficientFixes } from './sufficient.ts';

export interface FixSubject {
  /** Whether to try no further remedy, and only confirm the chosen ones. */
  isExhausted?(): boolean;
  /** @param current the result with the fixes that the service has so far */
  candidates(finding: Finding, current: StackResult): readonly StackRemedy[];
  /**
   * @param groups the trials to run; default: all
   * @throws ScenarioFailure if the fixes cannot be applied, or docker rejects the result
   */
  recheck(fixes: readonly StackRemedy[], groups?: ReadonlySet<TrialGroup>): Promise<StackResult>;
}

/** Limits on the confirmations. New remedies are tried only before the first `withRetry` of them. */
const confirmations = { withRetry: 3, max: 6 };
/** The most remedies in one chain, in which each further remedy fixes a finding that the previous ones cause. */
const maxChain = 3;

interface QueuedRemedy {
  readonly fix: StackRemedy;
  /** The number of remedies that it chains. */
  readonly length: number;
}

interface Recheck {
  readonly fixes: readonly StackRemedy[];
  /** Undefined for all trials. */
  readonly groups: ReadonlySet<TrialGroup> | undefined;
  readonly result: StackResult;
}

/** The search for the fix of one finding. */
interface FindingSearch {
  readonly finding: Finding;
  /** The remedies left. The first is being tried, or is chosen. Undefined until earlier findings are done. */
  queue?: QueuedRemedy[] | undefined;
  /** The result with which the first remedy was chosen. */
  chosenIn?: StackResult | undefined;
}

export interface FoundFixes {
  /** One finding for each affected service, with its fix or else with advice. */
  readonly findings: readonly FindingWithFix[];
  /** All fixes, in the order in which they were confirmed together. */
  readonly fixes: readonly StackRemedy[];
}

export async function withFixes(result: StackResult, subject: FixSubject): Promise<FoundFixes> {
  const before = byService(result);
  const search = new Search(before, subject);
  for (let round = 1; round <= confirmations.max; round++) {
    if (round <= confirmations.withRetry) while (!subject.isExhausted?.() && (await search.tryNext()));
    const after = await search.confirm();
    if (after !== undefined) return await search.result(after, result.findings);
  }
  return { findings: before.findings.map((finding) => withAdvice(finding, before)), fixes: [] };
}

async function perform<Result>(
  checks: Checks<FindingSearch, Result>,
  recheck: (
    fixes: readonly FindingSearch[],
    groups: ReadonlySet<TrialGroup>,
  ) => Promise<StackResult | undefined>,
): Promise<Result> {
  let step = checks.next();
  while (!step.done) step = checks.next(await recheck(step.value.fixes, step.value.groups));
  return step.value;
}

function byService(result: StackResult): StackResult {
  return { ...result, findings: occurrences(result.findings) };
}

class Search {
  readonly #before: StackResult;
  readonly #subject: FixSubject;
  readonly #steps: readonly FindingSearch[];
  /** Trials in which a confirmation has failed. Later rounds include them. */
  readonly #failedGroups = new Set<TrialGroup>();
  readonly #rechecks: Recheck[] = [];

  constructor(before: StackResult, subject: FixSubject) {
    this.#before = before;
    this.#subject = subject;
    this.#steps = before.findings.map((finding) => ({ finding }));
  }

  /** Tries the next remedy of every service. Returns false if none is left. */
  async tryNext(): Promise<boolean> {
    const services = new Set(this.#steps.map(({ finding }) => finding.service));
    const trying = [...services].flatMap((service) => this.#openStep(service) ?? []);
    if (trying.length === 0) return false;
    // A remedy may remove other findings of its service too.
    const affected = this.#before.findings
      .filter(({ service }) => trying.some(({ finding }) => finding.service === service))
      .flatMap((finding) => affectedGroups(finding, this.#before));
    const steps = [...this.#chosen(), ...trying];
    const after = await this.#recheck(steps, new Set([...affected, ...this.#failedGroups]));
    if (after === undefined) {
      this.#reject(await this.#culprit(steps, new Set(), (result) => result === undefined));
      return true;
    }
    const worse = this.#worse(after, steps);
    for (const step of trying) {
      const { finding } = step;
      const { fullName = '' } = after.services.find(({ name }) => name === finding.service) ?? {};
      if (!isFixed(finding, this.#before, after)) this.#reject(step);
      else if (harmsData(fullName, this.#before, after))
        this.#chain(step, after, undefined, 'data-left-behind');
      else if (!this.#isSafe(finding.service, after)) this.#reject(step);
      else if (worse.some(({ service }) => service === finding.service)) this.#chain(step, after);
      else step.chosenIn = after;
    }
    return true;
  }

  /** Runs all trials with the chosen fixes. Returns undefined after rejecting those that fail. */
  async confirm(): Promise<StackResult | undefined> {
    const steps = this.#chosen();
    if (steps.length === 0) return this.#before;
    const after = await this.#recheck(steps);
    if (after === undefined) {
      this.#reject(await this.#culprit(steps, new Set(), (result) => result === undefined));
      return undefined;
    }
    const worse = this.#worse(after, steps);
    const harmed = new Set([
      ...worse.map(({ service }) => service),
      ...this.#before.services.map(({ name }) => name).filter((name) => !this.#isSafe(name, after)),
    ]);
    const unfixed = steps.filter(({ finding }) => !isFixed(finding, this.#before, after));
    if (harmed.size === 0 && unfixed.length === 0) return after;
    const remaining = after.cells.filter(({ service, findings }) =>
      unfixed.some(({ finding }) => finding.service === service && findings.includes(finding.name)),
    );
    for (const { group } of [...worse, ...remaining]) this.#failedGroups.add(group);
    const harmful = [...harmed].flatMap(
      (name) => steps.findLast(({ finding }) => finding.service === name) ?? [],
    );
    const failed = new Set<FindingSearch | undefined>([...unfixed, ...harmful]);
    if (failed.size === 0) {
      // The harm is to a service without a fix.
      const isHarmed = (result: StackResult | undefined): boolean =>
        result === undefined ||
        this.#worse(result, steps).some(({ service }) => harmed.has(service)) ||
        [...harmed].some((name) => !this.#isSafe(name, result));
      const culprit = await this.#culprit(steps, new Set(worse.map(({ group }) => group)), isHarmed);
      if (culprit !== undefined) this.#chain(culprit, after, harmed);
    }
    for (const step of failed) {
      const canChain =
        step &&
        harmful.includes(step) &&
        !unfixed.includes(step) &&
        this.#isSafe(step.finding.service, after);
      if (canChain) this.#chain(step, after);
      else this.#reject(step);
    }
    return undefined;
  }

  /**
   * @param after the confirmed result
   * @param reported the findings as a report prints them, each with all its occurrences
   */
  async result(after: StackResult, reported: readonly Finding[]): Promise<FoundFixes> {
    const [before, all] = [this.#before, this.#chosen()];
    const fixes = this.#withTradeOffs(after);
    const recheck = async (steps: readonly FindingSearch[], groups: ReadonlySet<TrialGroup>) =>
      this.#knownResult(fixesOf(steps), groups) ?? (await this.#recheck(steps, groups));
    const needed = new Map<Finding, readonly FindingSearch[]>();
    for (const finding of reported) {
      const proposed = new Map(
        occurrences([finding]).flatMap((each) => {
          const steps = this.#removing(each, after);
          return steps.length === 0 ? [] : [[each, steps]];
        }),
      );
      for (const entry of await perform(sufficientFixes(proposed, all, before), recheck))
        needed.set(...entry);
    }
    // Findings that need the same fixes share one object, so that a report prints it once.
    const shared = new Map<string, StackRemedy>();
    const findings = before.findings.map((finding) => {
      const steps = needed.get(finding);
      if (steps === undefined) return withAdvice(finding, before);
      const key = steps.map((step) => all.indexOf(step)).join();
      const fix = shared.get(key) ?? combined(...steps.flatMap((step) => fixes.get(step) ?? []));
      shared.set(key, fix);
      const holdsMessage = outcomeText(finding, fix, before, after);
      return { ...finding, fix, holds: inEnglish(holdsMessage), holdsMessage };
    });
    return { findings, fixes: fixesOf(all) };
  }

  /** The chosen fixes that are expected to remove a finding. Empty if it has no fix. */
  #removing(finding: Finding, after: StackResult): readonly FindingSearch[] {
    if (!isFixed(finding, this.#before, after)) return [];
    const chosen = this.#chosen();
    const ofService = chosen.filter((each) => each.finding.service === finding.service);
    // The fix of another finding of the service may remove this one too.
    const step =
      ofService.find((each) => each.finding === finding) ??
      ofService.find(({ chosenIn }) => chosenIn && isFixed(finding, this.#before, chosenIn)) ??
      ofService.at(-1);
    if (step === undefined) return [];
    // With more managers, the quorum survives a lost machine, so services can move away from their data. A fix that
    // promotes workers is therefore combined with the pins of those services.
    const isPin = (each: FindingSearch) => fixesOf([each])[0]?.label && this.#isFreed(each.finding.service);
    const parts = [...chosen.filter(isPin), ...chosen.filter((each) => fixesOf([each])[0]?.promotes)];
    return parts.includes(step) ? parts : [step];
  }

  /** The chosen fixes, with what the confirmed result says about their trade-offs. */
  #withTradeOffs(after: StackResult): ReadonlyMap<FindingSearch, StackRemedy> {
    const chosen = this.#chosen();
    const revealed = after.findings.filter(
      (found) => !this.#before.findings.some((old) => isSame(old, found)),
    );
    return new Map(
      chosen.map((step) => {
        const { service } = step.finding;
        const notes = revealed
          .filter((found) => found.service === service || service === '')
          .map(({ messages }) => msg('reveals', messages.breaks));
        // The outages of a service are the trade-off of all of its fixes, so only the first states them.
        const isFirst = chosen.find(({ finding }) => finding.service === service) === step;
        const longer = isFirst ? longerOutages(service, this.#before, after) : [];
        const tradeOff = outageTradeOff(longer, this.#protectsData(service));
        return [
          step,
          combined(...fixesOf([step]), fileRemedy([], ...(tradeOff ? [tradeOff] : []), ...notes)),
        ];
      }),
    );
  }

  #chosen(): readonly FindingSearch[] {
    return this.#steps.filter(({ chosenIn }) => chosenIn !== undefined);
  }

  /** The worst finding of a service that has remedies left and no fix. */
  #openStep(service: string): FindingSearch | undefined {
    let current = this.#before;
    for (const step of this.#steps.filter(({ finding }) => finding.service === service)) {
      if (step.chosenIn !== undefined) {
        current = step.chosenIn;
        continue;
      }
      const { finding } = step;
      if (current !== this.#before && isFixed(finding, this.#before, current)) continue;
      step.queue ??= this.#subject.candidates(finding, current).map((fix) => ({ fix, length: 1 }));
      if (step.queue.length > 0) return step;
    }
    return undefined;
  }

  /** Drops the current remedy. The later fixes of the service were built on it, so they start again. */
  #reject(step: FindingSearch | undefined): void {
    if (step === undefined) return;
    step.queue?.shift();
    if (step.chosenIn === undefined) return;
    step.chosenIn = undefined;
    for (const later of this.#steps.slice(this.#steps.indexOf(step) + 1))
      if (later.finding.service === step.finding.service)
        [later.queue, later.chosenIn] = [undefined, undefined];
  }

  /**
   * Handles a remedy that has helped, but causes a new finding: queues it again, once with each remedy for that finding.
   * @param name the finding to fix instead, which need not be new
   */
  #chain(
    step: FindingSearch,
    after: StackResult,
    harmed = new Set([step.finding.service]),
    name?: Finding['name'],
  ): void {
    const [first, ...rest] = step.queue ?? [];
    this.#reject(step);
    const caused = after.findings.find(
      (found) =>
        harmed.has(found.service) &&
        (name ? found.name === name : !this.#before.findings.some((old) => isSame(old, found))),
    );
    if (first === undefined || caused === undefined || first.length === maxChain) return;
    const chains = this.#subject
      .candidates(caused, after)
      .map((next) => ({ fix: combined(first.fix, next), length: first.length + 1 }));
    const key = ({ fix }: QueuedRemedy): string =>
      fix.changes
        .map((each) => JSON.stringify(each))
        .sort((a, b) => Number(a > b) - Number(a < b))
        .join() + fix.commands;
    const distinct = new Map([...rest, ...chains].map((candidate) => [key(candidate), candidate]));
    step.queue = [...distinct.values()].sort((a, b) => a.fix.changes.length - b.fix.changes.length);
    for (const group of affectedGroups(caused, after)) this.#failedGroups.add(group);
  }

  #isSafe(name: string, after: StackResult): boolean {
    const [old, now] = [this.#before, after].map(({ services }) =>
      services.find((each) => each.name === name),
    );
    if (old === undefined) return true;
    if (now === undefined || brokenRule(old, now) !== undefined) return false;
    const isChanged = this.#steps.some(
      ({ finding, queue }) => finding.service === name && queue?.[0] !== undefined,
    );
    if (!isChanged) return !(this.#isFreed(name) && harmsData(now.fullName, this.#before, after));
    if (harmsData(now.fullName, this.#before, after)) return false;
    return (
      this.#protectsData(name) ||
      !longerOutages(name, this.#before, after).some((outage) => prohibitsFix(outage, old, now))
    );
  }

  /** Whether a chosen fix adds managers, and only a lost quorum had kept the service on the machine with its data. */
  #isFreed(name: string): boolean {
    const service = this.#before.services.find((each) => each.name === name);
    const hasPromoted = fixesOf(this.#chosen()).some(({ promotes }) => promotes !== undefined);
    return hasPromoted && service !== undefined && staysWithoutQuorum(service, this.#before);
  }

  /** Whether a fix that is chosen or being tried for the service is about its data, or is a pin. */
  #protectsData(name: string): boolean {
    return this.#steps.some(
      ({ finding, queue: [candidate] = [] }) =>
        finding.service === name &&
        candidate !== undefined &&
        (finding.concern === 'data' || candidate.fix.label !== undefined),
    );
  }

  #worse(after: StackResult, steps: readonly FindingSearch[]): readonly Cell[] {
    return worseCells(this.#before, after, new Set(steps.map(({ finding }) => finding.service)));
  }

  /** Undefined if docker rejects the fixes. That is a fault of a remedy, not of the user's file. */
  async #recheck(
    steps: readonly FindingSearch[],
    groups?: ReadonlySet<TrialGroup>,
  ): Promise<StackResult | undefined> {
    try {
      // In the order of the findings, so that a later fix of a service overrides an earlier one.
      const fixes = fixesOf(this.#steps.filter((step) => steps.includes(step)));
      const result = byService(await this.#subject.recheck(fixes, groups));
      this.#rechecks.push({ fixes, groups, result });
      return result;
    } catch (error) {
      if (error instanceof ScenarioFailure) return undefined;
      throw error;
    }
  }

  /** The result of an earlier check with exactly these fixes, and at least these trials. */
  #knownResult(fixes: readonly StackRemedy[], groups: ReadonlySet<TrialGroup>): StackResult | undefined {
    return this.#rechecks.findLast(
      (each) =>
        each.fixes.length === fixes.length &&
        fixes.every((fix) => each.fixes.includes(fix)) &&
        [...groups].every((group) => each.groups?.has(group) ?? true),
    )?.result;
  }

  /** Bisects for the first step with which the result is bad. It must be bad with all of them. */
  async #culprit(
    steps: readonly FindingSearch[],
    groups: ReadonlySet<TrialGroup>,
    isBad: (result: StackResult | undefined) => boolean,
  ): Promise<FindingSearch | undefined> {
    const bisection = shortestPrefix(steps, function* (fixes) {
      return isBad(yield { fixes, groups });
    });
    return (await perform(bisection, (fixes) => this.#recheck(fixes, groups))).at(-1);
  }
}

function fixesOf(steps: readonly FindingSearch[]): readonly StackRemedy[] {
  return steps.flatMap(({ queue }) => queue?.[0]?.fix ?? []);
}

function withAdvice(finding: Finding, { services }: StackResult): FindingWithFix {
  const advice = adviceFor(finding, services);
  return advice === undefined ? finding : { ...finding, advice: inEnglish(advice), adviceMessage: advice };
}
