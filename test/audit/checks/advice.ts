// Checks advice by typing its commands, as they are printed, at the end of the script of a run.

import { quoted } from '../../../src/lab/base/shell-words.ts';
import type { Findings } from '../findings.ts';
import { type Incident, stepsBegin } from '../incident.ts';
import type { Snapshot } from '../polling.ts';
import { type PolledRun, type Program, pollProgram, repeatText, scheduleUpTo } from '../program.ts';
import { scheduleOf, shellSource, waitLine } from '../script.ts';
import { checkData } from './data.ts';
import { settlingSeconds, tasksAtEnd } from './harm.ts';

/** A run that ends when the advice is given. No fault, repair or command follows. */
export interface Occasion extends Program {
  /** In seconds since `stepsBegin`. */
  readonly at: number;
}

export function occasionOf(
  incident: Incident,
  at: number,
  { seed, schedule }: Pick<Program, 'seed' | 'schedule'> = { ...incident, schedule: scheduleOf(incident) },
): Occasion {
  return { language: 'sh', text: shellSource(incident, at), seed, schedule: scheduleUpTo(schedule, at), at };
}

/** Each command has this many seconds. One that still waits for a service to converge has been accepted. */
const commandSeconds = 60;
const timeoutMessage = /\b124$/;
/** A word in capitals, which the reader has to replace. */
const placeholder = /[ '"][A-Z]{3,}(?:$|[ '"])/;

/** What a command can change, apart from versions and times. */
function worldOf(snapshots: readonly Snapshot[]): string {
  const {
    machines,
    nodes,
    containers = [],
    spec,
    update,
    hasQuorum,
    isRegistryDown,
  } = snapshots.at(-1) ?? {};
  const running = containers.flatMap(({ taskId, runs }) => (runs ? taskId : []));
  const isUpdateStopped = update?.endsWith('paused') === true;
  return JSON.stringify([machines, nodes, running, spec, isUpdateStopped, hasQuorum, isRegistryDown]);
}

/** The leader, or else a manager that is on. */
function managerAt(snapshots: readonly Snapshot[], at: number): string {
  const { leader, machines = [] } = snapshots.findLast((state) => state.at <= stepsBegin + at) ?? {};
  return (
    leader ??
    machines.find(({ name, isOn, isFrozen }) => name.startsWith('manager') && isOn && !isFrozen)?.name ??
    'manager1'
  );
}

/** The sentences that ask for a repair, each with the line that makes it. */
const repairs: readonly (readonly [sentence: RegExp, line: (hosts: string) => string])[] = [
  [/^Restart (?:manager|worker)\d/, (hosts) => `for host in ${hosts}; do lab restart $host; done`],
  [/^Resume /, (hosts) => `for host in ${hosts}; do lab resume $host; done`],
  [/^Repair the network/, () => 'lab heal; restore_links'],
  [/^Bring the registry up/, () => 'lab registry up'],
  [/^(?:Undo this fault|Open \S+ again|Give \S+ its address)/, () => 'lab repair'],
];

/** Defines `restore_links`. A network with a slow or lossy link is not repaired, but `lab heal` leaves such links. */
function linkRepair({ schedule }: Occasion, { snapshots }: PolledRun): string {
  const hosts = (snapshots.at(-1)?.machines ?? [])
    .map(({ name }) => name)
    .filter((name) => name !== 'registry');
  const lines = schedule.faults
    .flatMap(({ kind, targets }) => (kind.endsWith('-link') ? targets : []))
    .map((target) => `lab link ${target} ${hosts.filter((name) => name !== target)} --loss 0`);
  return `restore_links() { ${[...lines, 'true'].join('; ')}; }`;
}

/** A step that the reader takes without a printed command. */
export interface Repair {
  readonly repair: string;
}

/** @param advice the whole text. One that offers a way out in case the repair is impossible is followed without it */
export function repairIn(sentence: string, advice: string): readonly Repair[] {
  const [, lineFor] = repairs.find(([pattern]) => pattern.test(sentence)) ?? [];
  const hosts = sentence.match(/(?:manager|worker)\d/g) ?? [];
  return lineFor && !advice.includes('lost permanently') ? [{ repair: lineFor(hosts.join(' ')) }] : [];
}

/**
 * @param lines the steps of one piece of advice
 * @returns a script that repeats it; empty if nothing was run
 */
export async function checkAdvice(
  findings: Findings,
  occasion: Occasion,
  lines: readonly (string | Repair)[],
) {
  const commands = lines.filter((line) => typeof line === 'string');
  if (commands.length === 0) return '';
  if (commands.some((line) => placeholder.test(line))) {
    findings.count('advice with a placeholder');
    return '';
  }
  findings.count('advice');
  const timeOf = (step: number) => occasion.at + step * commandSeconds;
  const ending = waitLine(timeOf(lines.length) + settlingSeconds);
  const programWith = (typed: readonly string[]): Program => ({
    ...occasion,
    text: [occasion.text, ...typed, ending].join('\n'),
  });
  const alone = await pollProgram(programWith([]));
  const manager = managerAt(alone.snapshots, occasion.at);
  const typed = [linkRepair(occasion, alone)];
  let last = alone;
  for (const [i, line] of lines.entries()) {
    const isRepair = typeof line !== 'string';
    typed.push(
      waitLine(timeOf(i)),
      isRepair ? line.repair : `timeout ${commandSeconds} ssh ${manager} ${quoted(line)}`,
    );
    const [before, next] = [last, await pollProgram(programWith(typed))];
    last = next;
    if (isRepair) continue;
    // A torn write waits for the next write of its machine, which may be that of the advice.
    const faultsIn = ({ checked }: PolledRun) => checked.run.session.swarm.world.struck;
    if (
      occasion.schedule.faults.some(({ kind }) => kind === 'torn-write') &&
      faultsIn(next) > faultsIn(before)
    )
      return '';
    const [refusal] = next.checked.failed
      .slice(before.checked.failed.length)
      .filter(({ message }) => !timeoutMessage.test(message));
    findings.checkGrave('advice is accepted', refusal === undefined, `${line}: ${refusal?.message}`);
    if (refusal === undefined)
      findings.checkGrave(
        'advice has an effect',
        worldOf(next.snapshots) !== worldOf(before.snapshots),
        line,
      );
  }
  checkAdviceHarm(findings, alone, last);
  return repeatText(programWith(typed));
}

function checkAdviceHarm(findings: Findings, alone: PolledRun, advised: PolledRun): void {
  checkData(findings, 'advice', alone, advised);
  const [before, after] = [tasksAtEnd(alone.snapshots), tasksAtEnd(advised.snapshots)];
  // To stop a container that the service does not want is no loss.
  findings.checkGrave(
    'advice keeps the containers',
    after.running >= Math.min(before.running, before.wanted),
    `web runs ${after.running} containers, and ${before.running} if it is left alone`,
  );
}
