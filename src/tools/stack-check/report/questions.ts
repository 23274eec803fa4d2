// Builds the questions that a stack check asks the user. The check guesses what the files do not say, such as
// the number of machines. If a result depends on a guess, the report asks about that guess, and offers the
// settings of `swarmlab.yml` that answer the question.
// A guess comes with a warning or a caveat (a limit on what the result proves). A warning's guess has a
// `correction`, the setting that contradicts it. A caveat has an `answer`, the likeliest settings.

import type { Group } from '../../../lab/base/groups.ts';
import type { Change } from '../../../lab/fixes/change.ts';
import { isIn } from '../../../simulation/model/images/known-images.ts';
import type { Size } from '../../project/cluster/machines.ts';
import { isOneMachine } from '../../project/cluster/size.ts';
import type { AddressAnswer } from '../../project/routes/answers.ts';
import { ownServices } from '../../project/services/services.ts';
import { atMost } from '../../report/report.ts';
import { type Catalogue, english } from '../catalogue/english.ts';
import { type Finding, type Guess, occurrences, servicesIn } from '../finding.ts';
import { isOnManagers, labelsOf, stackCount } from '../judge/guesses.ts';
import type { StackCaveat, StackResult } from '../result.ts';
import { stackSetting } from '../skipped.ts';
import { commonFolders } from './common-folders.ts';

/** One guess, such as that images have no health check of their own. */
export interface Question<F extends Finding = Finding> {
  /** All but `exit code` and `other` are about the swarm. */
  readonly topic: 'files' | 'machines' | 'machine size' | 'labels' | 'storage' | 'exit code' | 'other';
  readonly text: string;
  /** The possible answers. The user may replace a number or a size in their changes. */
  readonly answers: Group<Answer>;
  /** The settings that say what was assumed, as far as there are any. */
  readonly assumed: readonly Change[];
  /** The warnings that are reported under this question. */
  readonly findings: readonly F[];
  /** The findings that are reported elsewhere, and depend on the answer too. */
  readonly affected: readonly F[];
  /** The caveats that it asks about. */
  readonly caveats: readonly StackCaveat[];
}

interface Answer {
  readonly label: string;
  /** The changes to `swarmlab.yml` that give this answer. */
  readonly changes: readonly Change[];
}

type Result<F extends Finding> = Omit<StackResult, 'findings'> & { readonly findings: readonly F[] };

/** The guesses behind one question, and the findings and caveats that depend on them. */
interface Basis {
  readonly guesses: readonly Guess[];
  readonly findings: readonly Finding[];
  readonly caveats: readonly StackCaveat[];
  readonly result: Result<Finding>;
}

type Wording = Pick<Question, 'topic' | 'text' | 'answers' | 'assumed'>;

const maxAlternativeFiles = 5;
/** The number of managers, or of workers, that is offered in the place of one machine. */
const severalMachines = 3;

/** The questions about the swarm in the order in which they are asked, by the ID of their caveats. */
const swarmQuestions = {
  'swarm-size': machinesQuestion,
  'machine-size': sizeQuestion,
  'node-label': labelsQuestion,
  'local-path': localPathsQuestion,
  'shared-path': sharedPathsQuestion,
  'stack-left-out': filesQuestion,
};

/**
 * Returns the questions about the swarm first, and then the others, worst first. For a language other than
 * English, pass its catalogue and a result from `localizeResult`.
 */
export function questionsOf<F extends Finding>(
  result: Result<F>,
  t: Catalogue = english,
): readonly Question<F>[] {
  const warnings = result.findings.filter(({ severity }) => severity === 'warning');
  const mainKeys = warnings.map((finding) => mainKeyOf(finding, warnings));
  const wordings = new Map(Object.entries(swarmQuestions));
  return [...new Set([...wordings.keys(), ...mainKeys])].flatMap((key) => {
    const findings = warnings.filter((_, i) => mainKeys[i] === key);
    const caveats = result.caveats.filter(({ id, answer }) => id === key && answer !== undefined);
    const dependent = result.findings.filter((finding) => keysOf(finding).includes(key));
    if (dependent.length === 0 && !caveats.some((each) => decidesVerdict(each, result))) return [];
    const guesses = occurrences<Finding>(dependent)
      .flatMap((finding) => finding.guesses)
      .filter((guess) => keyOf(guess) === key);
    const wording = wordings.get(key) ?? otherQuestion;
    return {
      ...wording({ guesses, findings: dependent, caveats, result }, t),
      findings,
      affected: dependent.filter((finding) => !findings.includes(finding)),
      caveats,
    };
  });
}

/** Whether a caveat is gone once the question is answered. */
export function isSettledBy({ caveats, topic, answers }: Question, caveat: StackCaveat): boolean {
  if (caveats.includes(caveat)) return true;
  if (topic !== 'storage' || caveat.id !== 'path-on-each-machine') return false;
  return answers[0].changes.some(({ at }) => isIn(caveat.subject ?? '', at[1] ?? ''));
}

/** The question that a guess belongs to: a key of `swarmQuestions`, or one such as `images healthcheck`. */
function keyOf({ correction: { at, value }, message }: Guess): string {
  const [setting = '', , key = ''] = at;
  if (setting === 'managers' || setting === 'workers') return 'swarm-size';
  if (setting === 'cpus' || setting === 'memory') return 'machine-size';
  if (setting === 'labels') return 'node-label';
  if (setting === 'storage') return value === 'shared' ? 'local-path' : 'shared-path';
  return `${setting} ${setting === 'accept' ? message.id : key}`;
}

function keysOf(finding: Finding): readonly string[] {
  return [...new Set(occurrences([finding]).flatMap(({ guesses }) => guesses.map(keyOf)))];
}

/** A warning with several guesses is reported under the guess on which the most warnings depend. */
function mainKeyOf({ guesses }: Finding, warnings: readonly Finding[]): string {
  // On a swarm of another size, the other guesses do not matter.
  if (guesses.some(({ message }) => message.id === 'severalMachines' || message.id === 'oneMachine'))
    return 'swarm-size';
  const weight = (key: string): number => warnings.filter((each) => keysOf(each).includes(key)).length;
  return guesses.map(keyOf).sort((a, b) => weight(b) - weight(a))[0] ?? '';
}

function sizeWith(changes: readonly Change[], { managers, workers }: Size): Size {
  const values = new Map(changes.map(({ at, value }) => [at[0], Number(value)]));
  return { managers: values.get('managers') ?? managers, workers: values.get('workers') ?? workers };
}

/** Whether a result other than a finding, such as an address that stays up, depends on the caveat's guess. */
function decidesVerdict(
  { id, kind, subject = '', answer = [], accepted }: StackCaveat,
  result: Result<Finding>,
): boolean {
  const { addresses, services } = result;
  if (accepted !== undefined) return false;
  if (kind === 'condition') return true;
  // An address with `oneLabelled` survived the trials, and is down only if a single machine has the label.
  const surviving = addresses.filter(
    ({ faults, conditions = [] }) =>
      ['up', 'unknown'].includes(faults.state) ||
      conditions.some(({ message }) => message.id === 'oneLabelled'),
  );
  // Ask about the size if several stacks, which describe a real system, have an address. A single stack may
  // be deployed anywhere, so ask only if an address depends on a second manager.
  if (id === 'swarm-size')
    return (stackCount(services) > 1 && addresses.length > 0) || needSecondManager(answer, result).length > 0;
  // Ask about a label (`subject`) only if several machines are assumed to have it, and a surviving address
  // needs a service that requires it.
  if (id !== 'node-label' || answer.every(({ value }) => value === 1)) return false;
  const labelled = services.filter((service) => labelsOf(service).includes(subject));
  return surviving.some(({ route }) => route.some((stop) => labelled.some(({ name }) => name === stop.name)));
}

/** The addresses that survive the loss of a manager only because the swarm is assumed to have several. */
function needSecondManager(smallest: readonly Change[], result: Result<Finding>): readonly string[] {
  if (result.managers === 1 || sizeWith(smallest, result).managers > 1) return [];
  const onManagers = ownServices(result.services)
    .filter(isOnManagers)
    .map(({ name }) => name);
  const survivesManager = ({ faults, route }: AddressAnswer): boolean => {
    if (faults.state === 'broken' || faults.state === 'not tested') return false;
    const weak = faults.state === 'down' ? faults.at.map(({ hop }) => hop) : [];
    const stops = route.filter(({ name }) => onManagers.includes(name));
    return stops.length > 0 && stops.every(({ name }) => !weak.includes(name));
  };
  return result.addresses.filter(survivesManager).map(({ address }) => address);
}

/** Keeps only the last change to each setting. */
function distinct(changes: readonly Change[]): readonly Change[] {
  const byKey = changes.map((change) => [JSON.stringify(change.adds ? change : change.at), change] as const);
  return [...new Map(byKey).values()];
}

function correctionsOf({ guesses }: Basis): readonly Change[] {
  return distinct(guesses.map(({ correction }) => correction));
}

function caveatSettingsOf({ caveats }: Basis): readonly Change[] {
  return caveats.flatMap(({ answer = [] }) => answer);
}

/** The first answer is the smallest swarm that the files allow, or one with the room that a warning lacks. */
function machinesQuestion(basis: Basis, t: Catalogue): Wording {
  const { managers, workers } = basis.result;
  const smallest = caveatSettingsOf(basis);
  const assumed = (change: Change): number => (change.at[0] === 'managers' ? managers : workers);
  const larger = correctionsOf(basis).filter((change) => Number(change.value) > assumed(change));
  const answer = (changes: readonly Change[]): Answer => {
    const size = sizeWith(changes, basis.result);
    return { label: t.machines(size.managers, size.workers), changes };
  };
  const asAssumed = smallest.map((change) => ({ ...change, value: assumed(change) }));
  const first = answer(larger.length > 0 ? distinct([...asAssumed, ...larger]) : smallest);
  const several = smallest.map((change) => ({ ...change, value: severalMachines }));
  const second = answer(isOneMachine(basis.result) ? several : asAssumed);
  const dependent = needSecondManager(smallest, basis.result);
  const text = t.sentences([
    t[basis.result.alsoOnOneMachine ? 'oneOrSeveral' : 'howManyMachines'](t.machines(managers, workers)),
    ...(dependent.length === 0 ? [] : [t.downWithOnlyManager(t.list(dependent, 2))]),
  ]);
  return {
    topic: 'machines',
    text: isOneMachine(basis.result) ? t.isItOneMachine() : text,
    answers: first.label === second.label ? [first] : [first, second],
    assumed: asAssumed,
  };
}

function filesQuestion(basis: Basis, t: Catalogue): Wording {
  const choices = basis.caveats.map(({ text }) => text);
  const assumed = distinct(caveatSettingsOf(basis));
  const others = basis.caveats
    .flatMap(({ alternatives = [] }) => alternatives)
    .slice(0, maxAlternativeFiles)
    .map(({ name, paths, replaces }): Answer => {
      const index = assumed.findIndex(({ at }) => at[1] === replaces);
      const changes = assumed.toSpliced(index < 0 ? assumed.length : index, 1, stackSetting(name, paths));
      return { label: t.list(paths, 3), changes };
    });
  return {
    topic: 'files',
    text: t.whichFiles(t.semicolonSeparated(atMost(3, choices, t.andMore))),
    answers: [{ label: t.yesOrNo(true), changes: assumed }, ...others],
    assumed,
  };
}

function sizeQuestion(basis: Basis, t: Catalogue): Wording {
  const { cpus = 0, memory = 0 } = basis.result.machineSize ?? {};
  const changes = distinct([...caveatSettingsOf(basis), ...correctionsOf(basis)]);
  return {
    topic: 'machine size',
    text: t.howLargeMachines(cpus, memory),
    answers: [{ label: t.ownValues(), changes }],
    assumed: caveatSettingsOf(basis),
  };
}

function labelsQuestion(basis: Basis, t: Catalogue): Wording {
  const assumed = caveatSettingsOf(basis);
  const counts = assumed.map(({ at, value }) => t.labelled(Number(value), at[1] ?? ''));
  const [only] = basis.caveats.length === 1 ? basis.caveats : [];
  return {
    topic: 'labels',
    text: t.howManyLabelled(
      only !== undefined,
      only?.text ?? t.semicolonSeparated(atMost(3, counts, t.andMore)),
    ),
    answers: [{ label: t.ownValues(), changes: distinct([...assumed, ...correctionsOf(basis)]) }],
    assumed,
  };
}

/**
 * Asks about all guessed local paths of the findings' services. A finding names only one mount, so the next
 * run would otherwise ask about the others.
 */
function localPathsQuestion({ findings, result }: Basis, t: Catalogue): Wording {
  const names = result.services
    .filter(({ name }) => findings.flatMap(servicesIn).includes(name))
    .flatMap(({ storage }) => storage)
    .filter(({ scope, isScopeGuessed }) => scope === 'local' && isScopeGuessed)
    .map(({ name }) => name);
  return storageQuestion(commonFolders(names), false, t);
}

function sharedPathsQuestion(basis: Basis, t: Catalogue): Wording {
  const names = [...caveatSettingsOf(basis), ...correctionsOf(basis)].map(({ at }) => at[1] ?? '');
  const local = basis.result.services
    .flatMap(({ storage }) => storage)
    .filter(({ scope }) => scope === 'local');
  // A common folder must not make other paths shared too.
  const folders = commonFolders(names).flatMap((folder) =>
    local.some(({ name }) => isIn(name, folder)) ? names.filter((name) => isIn(name, folder)) : folder,
  );
  return storageQuestion([...new Set(folders)], true, t);
}

function storageQuestion(folders: readonly string[], isShared: boolean, t: Catalogue): Wording {
  const answer = (value: 'shared' | 'local'): Answer => ({
    label: t.storageScope(value === 'shared'),
    changes: folders.map((folder) => ({ at: ['storage', folder], value })),
  });
  const shown = folders.map((folder) => (folder === '.' ? t.projectFolder() : folder));
  return {
    topic: 'storage',
    text: t.question(t.sharedByAll(t.list(shown, 3), folders.length === 1, isShared)),
    answers: [answer('shared'), answer('local')],
    assumed: answer(isShared ? 'shared' : 'local').changes,
  };
}

/** The text of a guess about an image or a role says "it", so the names of its services are added. */
function otherQuestion(basis: Basis, t: Catalogue): Wording {
  const changes = correctionsOf(basis);
  const texts = atMost(2, [...new Set(basis.guesses.map(({ text }) => text))], t.andMore);
  const text = t.semicolonSeparated(texts);
  const services = t.list([...new Set(basis.findings.flatMap(servicesIn))], 3);
  const isAboutServices = changes.some(({ at }) => at[0] === 'images' || at[0] === 'roles');
  const assumed = changes.flatMap(assumedInsteadOf);
  return {
    topic: changes.some(({ at }) => at.at(-1) === 'stop_code') ? 'exit code' : 'other',
    text: t.question(isAboutServices ? t.withDetail(text, services) : text),
    answers: [
      { label: t.yesOrNo(false), changes },
      ...(assumed.length > 0 ? [{ label: t.yesOrNo(true), changes: assumed }] : []),
    ],
    assumed,
  };
}

/**
 * Returns the setting that confirms a guess, given the setting that corrects it. Most guesses have no exact
 * setting: naming one data directory, for example, would also rule out all others.
 */
function assumedInsteadOf(correction: Change): readonly Change[] {
  if (typeof correction.value === 'boolean') return [{ ...correction, value: !correction.value }];
  return correction.at.at(-1) === 'stop_code' ? [{ ...correction, value: 0 }] : [];
}
