// Gives a workload settings (lab/setup/settings.ts), and checks in one run that each of them applies to it.

import { UsageError } from '../../lab/base/failure.ts';
import { groupsOf } from '../../lab/base/groups.ts';
import { nearestWord } from '../../lab/base/validate.ts';
import { listOf } from '../../lab/base/wording.ts';
import { checkFlag } from '../../lab/fixes/service-setting.ts';
import { serviceNames } from '../../lab/observe/views.ts';
import type { Session } from '../../lab/session/session.ts';
import { SettingEffects } from '../../lab/session/settings.ts';
import { layoutOf, type Machine } from '../../lab/setup/layout.ts';
import {
  type AddedMachine,
  clusterWith,
  isVariableName,
  parseSetting,
  type SettingEffect,
  settingName,
  variablesIn,
} from '../../lab/setup/settings.ts';
import { isZoneKey } from '../../simulation/model/labels.ts';
import { hideValuesOfFlag, hideValuesOfVariable } from '../io/hiding/watch.ts';
import type { TestOptions, TestRun } from './test.ts';
import type { Workload } from './workload.ts';

/**
 * Validates settings, and hides their passwords in all later output of the process.
 * @throws ScenarioFailure for a malformed setting or an unknown flag
 */
export function readSettings(set: readonly string[]): void {
  for (const setting of set.map(parseSetting))
    if ('service' in setting) {
      checkFlag(setting);
      hideValuesOfFlag(`--${setting.flag}`, setting.value);
    }
  for (const text of set) for (const [name, value] of variablesIn([text])) hideValuesOfVariable(name, value);
}

/** @throws UsageError if a recording gets settings: a plan would end at its recorded time, before delayed commands */
export function requireEditable(workload: Workload, set: readonly string[] = []): void {
  if (set.length > 0 && workload.isRecording)
    throw new UsageError(
      'a recorded plan or a saved session repeats one run, and takes no settings: give them to its script',
    );
}

/**
 * Returns the workload as if its author had made these changes, which follow any settings that it has already.
 * @throws ScenarioFailure for a malformed setting or an unknown flag
 */
export function withSet(workload: Workload, set: readonly string[] = []): Workload {
  if (set.length === 0) return workload;
  readSettings(set);
  const { setup } = workload;
  const all = [...(setup.set ?? []), ...set];
  return {
    ...workload,
    setup: { ...setup, cluster: clusterWith(setup.cluster, set), set: all },
    start: (session, io) => {
      session.variables.add(variablesIn(set));
      const outer = session.amendCluster;
      const record = (text: string, effect: SettingEffect): void =>
        void session.feature(SettingEffects).byText.set(text, effect);
      clusterWith(setup.cluster, set, record);
      // `lab seed` starts again with the cluster that has the settings already.
      session.amendCluster = (cluster) =>
        outer(clusterWith(cluster, set, cluster === session.beginning.cluster ? undefined : record));
      return workload.start(session, io);
    },
  };
}

export interface SettingsCheck {
  /** Where machines were added, and which settings the workload overrides. */
  readonly notes: readonly string[];
  /** The varied settings whose values the workload has already. */
  readonly unchanged: readonly string[];
  /** The variables that this variant does not read, but another variant may. */
  readonly unread: readonly string[];
}

/** How the other runs of a test differ from the run of the check. */
export interface OtherRuns {
  /** Whether the other runs have neither faults nor other seeds. Default: false. */
  readonly areAlike?: boolean;
  /** The settings in which the variants of a comparison differ. */
  readonly varied?: readonly string[];
}

class WorkloadComplete extends Error {}

/** The options of a run for `checkSettings`. It ends with its workload, because it needs no verdict. */
export const settingsRun: TestOptions = {
  hasStory: false,
  keepsGoing: true,
  onWorkloadEnd: (_, isComplete) => {
    throw isComplete ? new WorkloadComplete() : new Error('the workload has failed');
  },
};

/**
 * @param runs one run with `settingsRun` for each workload of a file. A setting must apply to at least one workload
 * @throws UsageError if a setting names no service, has a wrong value, or is a variable that no run reads
 */
export function checkSettings(
  runs: readonly TestRun[],
  set: readonly string[],
  others: OtherRuns = {},
): SettingsCheck {
  const sessions = runs.map(({ session }) => session);
  const isComplete = runs.every(({ error }) => error instanceof WorkloadComplete);
  const [notes, unchanged, unread]: [string[], string[], string[]] = [[], [], []];
  for (const text of new Set(set)) {
    const name = settingName(text);
    if (isVariableName(name)) {
      const read = sessions.map(({ variables }) => variables.given.get(name)).find((each) => each?.isRead);
      const note = read ? undefined : noteOnUnread(name, sessions, isComplete, others);
      if (!read && note === undefined) unread.push(name);
      notes.push(...notesOn(text, read ?? {}), ...(note === undefined ? [] : [note]));
      continue;
    }
    const effects = sessions.flatMap((session) => session.feature(SettingEffects).byText.get(text) ?? []);
    const effect = effects.find(({ hasChanged }) => hasChanged) ?? effects[0];
    // A workload that has failed may have ended before the service. The test itself then reports that failure.
    if (effect === undefined && !isComplete) {
      notes.push(`${name} was not applied: the workload fails before it creates that service`);
      continue;
    }
    const problem = problemOf(text, effect, sessions);
    if (problem !== undefined) throw new UsageError(`the setting ${text} ${problem}`);
    if (effect?.hasChanged) notes.push(...notesOn(text, effect), ...notesOnLabels(effect, sessions));
    else if (others.varied?.includes(text)) unchanged.push(text);
    else notes.push(`${text} changes nothing in this test`);
  }
  requireOneName(set, sessions);
  return { notes, unchanged, unread };
}

/**
 * The note on a variable that the run of the check has not read.
 * @returns undefined if only the other variants of a comparison can tell whether it is a mistake
 * @throws UsageError if no other run can read it
 */
function noteOnUnread(
  name: string,
  sessions: readonly Session[],
  isComplete: boolean,
  { areAlike = false, varied = [] }: OtherRuns,
): string | undefined {
  const isMentioned = sessions.some(({ variables }) => new RegExp(`[$'"{]${name}\\b`).test(variables.source));
  const names = [...new Set(sessions.flatMap(({ variables }) => [...variables.readNames]))];
  if (names.includes(name) && areAlike)
    throw new UsageError(
      `the test reads ${name} only where the setting does not reach, as in a shell of ssh or after \`unset\`: pass the variable on there`,
    );
  const meant = isMentioned
    ? undefined
    : nearestWord(
        name,
        names.filter((each) => each !== name && isVariableName(each)),
      );
  if (meant !== undefined) throw new UsageError(`no run reads the variable ${name}: did you mean ${meant}?`);
  if (!isComplete) return `${name} was not applied: the workload fails before it reads that variable`;
  if (isMentioned && !areAlike)
    return `${name} may have no effect: the first run without faults does not read it`;
  if (varied.some((text) => settingName(text) !== name)) return undefined;
  throw unreadVariable(name);
}

export function unreadVariable(name: string): UsageError {
  return new UsageError(
    `no run reads the variable ${name}: use \${${name}} in a script or a stack file, or lab.variable in a scenario`,
  );
}

/** Rejects two settings that name one service with and without its stack, as one would silently override the other. */
function requireOneName(set: readonly string[], sessions: readonly Session[]): void {
  const names = set.flatMap((text) => {
    const setting = parseSetting(text);
    const [service] = sessions.flatMap(
      (session) => session.feature(SettingEffects).byText.get(text)?.services ?? [],
    );
    return 'service' in setting && service
      ? { given: settingName(text), full: `${service}.${setting.flag}` }
      : [];
  });
  for (const same of groupsOf(names, ({ full }) => full)) {
    const given = [...new Set(same.map((each) => each.given))];
    if (given.length > 1) throw new UsageError(`${listOf(given)} are the same setting: use one name`);
  }
}

/** What is wrong with a setting, as text that completes a sentence which begins with the setting. */
function problemOf(
  text: string,
  effect: SettingEffect | undefined,
  sessions: readonly Session[],
): string | undefined {
  const { services = [], added = [], problem } = effect ?? {};
  const isList = /^[^=]*=[^=]*(?:,|\d\w*\.\.\d)/.test(text);
  const remedy = isList ? '; to compare values, list them with --vary, as in NAME=A,B' : '';
  if (problem !== undefined) return `is rejected by Docker: ${problem}${remedy}`;
  if (services.length > 1) return `matches ${listOf(services)}: write the name with its stack`;
  const setting = parseSetting(text);
  if ('variable' in setting) return undefined;
  if ('service' in setting) {
    if (effect !== undefined) return undefined;
    const names = [...new Set(sessions.flatMap(({ swarm }) => serviceNames(swarm)))];
    // A key of a stack file, such as `api.deploy.replicas`, is read as the service `api.deploy`.
    const meant =
      nearestWord(setting.service, names) ??
      names.find((name) => `_${name}`.endsWith(`_${setting.service.split('.')[0]}`));
    const existing = names.length === 0 ? 'it creates none' : `it has ${listOf(names, 10)}`;
    return `names no service of the test: ${meant ? `did you mean ${meant}?` : existing}`;
  }
  // A machine outside all zones would survive the loss of each, and so let a test pass.
  const peers = sessions
    .flatMap(({ swarm }) => layoutOf(swarm).machines)
    .filter(({ role }) => role === setting.role);
  const inZones = peers.flatMap(({ name, labels }) => (labels.some(([key]) => isZoneKey(key)) ? name : []));
  const outside = added.find(({ name }) => !inZones.includes(name));
  if (inZones.length === 0 || outside === undefined) return undefined;
  return `would leave ${outside.name} in no zone, because commands give a zone to only some machines of its role: give one to each`;
}

function notesOn(
  text: string,
  { added = [], overriddenBy }: Omit<SettingEffect, 'hasChanged'>,
): readonly string[] {
  return [
    ...(added.length > 0 ? [`${text} adds ${addedText(added)}`] : []),
    ...(overriddenBy === undefined ? [] : [`${overriddenBy} overrides ${text}, which holds only until then`]),
  ];
}

/** Notes the labels that an added machine lacks because commands give them to only some machines of its role. */
function notesOnLabels({ added = [] }: SettingEffect, [session]: readonly Session[]): readonly string[] {
  const machines = session === undefined || added.length === 0 ? [] : layoutOf(session.swarm).machines;
  const first = machines.find(({ name }) => name === added[0]?.name);
  const labelsOf = ({ labels }: Machine): readonly string[] =>
    labels.flatMap(([key, value]) => (isZoneKey(key) ? [] : `${key}=${value}`));
  const all = new Set(machines.filter(({ role }) => role === first?.role).flatMap(labelsOf));
  const lacking = [...all].filter((label) => first && !labelsOf(first).includes(label));
  return lacking.length === 0
    ? []
    : [`added ${first?.role}s lack ${listOf(lacking, 3)}, which only some ${first?.role}s have`];
}

/** Describes added machines, as in `worker5 in zone=b and worker6 in zone=c, with the other settings of worker4`. */
function addedText(added: readonly AddedMachine[]): string {
  const places = groupsOf(added, ({ zone }) => zone).map((alike) => {
    const names = listOf(
      alike.map(({ name }) => name),
      3,
    );
    return alike[0].zone === '' ? names : `${names} in ${alike[0].zone}`;
  });
  const like = added[0]?.like;
  return `${listOf(places, places.length)}${like === undefined ? '' : `, with the other settings of ${like}`}`;
}
