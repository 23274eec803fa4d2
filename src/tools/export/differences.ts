import { timeText } from '../../lab/base/time.ts';
import { raceText, scheduleText } from '../../lab/session/faults/schedule.ts';
import { bootTime } from '../../simulation/cluster/daemon/shutdown.ts';
import { faultKindRecords, usualName } from '../../simulation/faults/kinds.ts';
import { workloadSucceeds } from '../run/check-test.ts';
import type { Spreads, TranslatedTest } from './declarations.ts';
import { noFixedRace, noHandOver } from './lab-steps.ts';
import { sizeNotes } from './machines.ts';
import { startupNotes, whyUnmeasured } from './properties.ts';

const boot = timeText(bootTime);

/**
 * What the script does not carry over, one sentence each.
 * @param hasLongerCrashes the schedule was changed, to leave the machines time to boot
 */
export function differences(test: TranslatedTest, hasLongerCrashes: boolean): readonly string[] {
  const { prediction, schedule, workload, steps, kinds, properties } = test;
  const { swarm } = prediction.checked.run.session;
  const notes: string[] = [];
  if (hasLongerCrashes)
    notes.push(
      `a real machine has to boot, so each crash lasts at least ${boot}: the script and its prediction have "${scheduleText(schedule, usualName)}"`,
    );
  if (prediction.labCalls.some(([command]) => command === 'crash'))
    notes.push(
      `a real machine has to boot, so in the script and its prediction, \`lab restart\` and \`lab repair\` wait until ${boot} after \`lab crash\``,
    );
  notes.push(...workload.notes, ...[...steps.values()].flatMap(({ note }) => note ?? []));

  for (const property of properties) {
    const reason = whyUnmeasured(property);
    if (reason !== undefined) notes.push(`the property "${property.text}" will be "not tested": ${reason}`);
  }
  notes.push(...startupNotes(properties, swarm));

  for (const { manager } of schedule.leaders ?? [])
    notes.push(`"lead ${manager}" is left out: ${noHandOver}`);
  for (const race of schedule.races ?? [])
    notes.push(`"${raceText(race)}" is left out: ${noFixedRace(race.name)}`);
  if (kinds.some((kind) => faultKindRecords[kind].isAway !== undefined))
    notes.push(
      `swarmlab's machines boot in ${boot} by default, and its engines start within 3s: the real ones take their own time`,
    );
  return [...notes, ...sizeNotes(swarm.machines)];
}

/** Why a real swarm may not confirm the predictions, one sentence each. */
export function doubts(
  { prediction, properties, kinds }: TranslatedTest,
  spreads: Spreads,
): readonly string[] {
  const sentences = [
    ...properties.flatMap((property) => doubtSentence(property.text, spreads.of(property).doubt)),
    ...doubtSentence(workloadSucceeds, spreads.workloadDoubt),
  ];
  if (prediction.checked.run.failure !== undefined && kinds.length === 0)
    sentences.push(
      'the workload fails without any fault, so the script can confirm nothing: make it pass in swarmlab first',
    );
  return sentences;
}

function doubtSentence(subject: string, doubt: string | undefined): readonly string[] {
  return doubt === undefined ? [] : [`"${subject}" is ${doubt}, so a real swarm may give either verdict`];
}
