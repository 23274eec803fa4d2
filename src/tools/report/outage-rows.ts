// The rows of a failure that say how long its outage lasts, and how many seeds fail.

import { groupsOf } from '../../lab/base/groups.ts';
import { timeText } from '../../lab/base/time.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { render } from '../../lab/explain/catalogue/message.ts';
import { incidentSentences } from '../../lab/explain/data-text.ts';
import { phaseLines, secondsText } from '../../lab/explain/phase-text.ts';
import { distinctIncidents, incidentsOf } from '../../lab/observe/data/incidents.ts';
import { DataObserver } from '../../lab/observe/data/observer.ts';
import { shortOutage } from '../../lab/observe/outages/phases.ts';
import { requestCountsText } from '../../lab/observe/outages/recorder.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Odds, RunFailure, Situation } from '../diagnosis/diagnose.ts';
import type { OutageLength, WholeOutage } from '../diagnosis/outage.ts';
import { listRows, onlyAt, type Row, row } from './report.ts';

/** A failure is called rare if at most this share of the other seeds fails too. */
const rareShare = 0.1;
/** Fewer seeds cannot show that a failure is rare. */
const minSeedsForRare = 10;
const maxNames = 3;
/** In seconds. No wait takes this long with Docker's defaults. */
const longPhase = 35;

/** The rows for the length of the outage, followed by the rows for what happens to data. */
export function outageRows(found: RunFailure): readonly Row[] {
  return [...(found.outage ? lengthRows(found.outage) : []), ...dataRows(found)];
}

/** What happens to the data of any service, until the run or its outage ends. */
function dataRows({ outage, checked }: RunFailure): readonly Row[] {
  const inRun = checked ? incidentsOf(DataObserver.of(checked.run.session.swarm.world)) : [];
  const incidents = distinctIncidents([...(outage?.data ?? []), ...inRun]);
  return listRows(
    'data',
    incidentSentences(incidents, false).map((each) => render(each, english)),
  );
}

function lengthRows(outage: WholeOutage): readonly Row[] {
  const { withRepairs } = outage.length;
  const { seconds, isOver, phases = [] } = withRepairs ?? outage.length;
  const phaseRows = listRows('', phaseLines({ seconds, phases, isEndless: !isOver }));
  return [
    ...row('outage', withRepairs ? repairedText(withRepairs, outage) : outageText(outage)),
    // Shorter phases do not help against an outage that does not end by itself.
    ...(isOver && outage.length.isOver ? phaseRows : onlyAt('full', phaseRows)),
  ];
}

/** Describes a wait that a repair has cut short, but that would take most of the outage without that repair. */
export function hiddenPhaseText({
  length: { withRepairs, phases = [], seconds, isOver },
}: WholeOutage): string | undefined {
  const phase = phases.find(
    (each) => each.setting !== undefined && each.seconds > Math.max(longPhase, seconds / 2),
  );
  if (
    !isOver ||
    !phase ||
    !withRepairs ||
    withRepairs.phases.some(({ setting }) => setting === phase.setting)
  )
    return undefined;
  const [line] = phaseLines({ seconds: phase.seconds, phases: [phase] });
  return line && `If the fault does not end, for ${line.replace('  ', ' ')}.`;
}

/** A reader assumes that a failure repeats, so a short report shows the odds only if some rerun differs. */
export function oddsRows({ odds }: RunFailure): readonly Row[] {
  if (odds === undefined) return [];
  const rows = row('odds', oddsText(odds));
  return odds.failed < odds.seeds ? rows : onlyAt('full', rows);
}

function repairedText(own: NonNullable<OutageLength['withRepairs']>, outage: WholeOutage): string {
  if (!own.isOver) return notEndedText(own);
  const { seconds, isOver, repair, endsWithoutData } = outage.length;
  const length = lengthText(own);
  if (isOver && Math.abs(seconds - own.seconds) * second < shortOutage)
    return length + endingText(outage.length);
  if (isOver)
    return `${length}; it would have lasted ${secondsText(seconds)} if the fault had not ended${endsWithoutData ? ', and ended without the data' : ''}`;
  if (repair?.seconds === undefined) return `${length}; if the fault lasts longer, ${outageText(outage)}`;
  return repair.machines.length === 0
    ? `${length}, but it lasts as long as the fault if that does not end`
    : `${length}; without a repair, it lasts until ${awaitedText(outage)}`;
}

function lengthText({ seconds, requests }: Pick<OutageLength, 'seconds' | 'requests'>): string {
  return requests ? `${secondsText(seconds)} (${requestCountsText(requests)})` : secondsText(seconds);
}

function endingText({ needsNoRepair, endsWithoutData }: OutageLength): string {
  if (endsWithoutData) return ', and the service returns without its data';
  return needsNoRepair ? ', and it needs no repair' : '';
}

function outageText(outage: WholeOutage): string {
  const { seconds, isOver, isEndless, repair } = outage.length;
  if (isOver) return lengthText(outage.length) + endingText(outage.length);
  if (repair === undefined)
    return isEndless ? 'it does not end by itself' : `${soFarText(seconds)}, and not over by then`;
  if (repair.seconds === undefined) return notEndedText(outage.length);
  return `until ${awaitedText(outage)}${repair.seconds < 1 ? '' : `, and then ${secondsText(repair.seconds)} more`}`;
}

function soFarText(seconds: number): string {
  return `over ${timeText(Math.floor(seconds) * second)}`;
}

function notEndedText({ seconds, isEndless }: Pick<OutageLength, 'seconds' | 'isEndless'>): string {
  return isEndless
    ? 'it does not end, even if the faults are repaired'
    : `${soFarText(seconds)}, and not over after a repair`;
}

function awaitedText({ length: { repair }, cause, furtherCauses }: WholeOutage): string {
  const { machines = [] } = repair ?? {};
  if (machines.length === 0) return 'the faults are repaired';
  // If the outage waits for no particular manager, the repaired managers were an arbitrary choice, so do not name them.
  const absent = cause?.kind === 'no quorum' && !cause.stranded?.machines ? cause.absent : [];
  const isOfAnyMajority = machines.every((name) => absent.some(({ host }) => host === name));
  if (absent.length > 1 && isOfAnyMajority && !furtherCauses?.length)
    return 'a majority of the managers is back';
  return `${listOf(machines, maxNames)} ${machines.length === 1 ? 'is' : 'are'} back`;
}

function oddsText({ failed, seeds, failedOtherwise, situation }: Odds): string {
  const isRare = seeds >= minSeedsForRare && failed + (failedOtherwise ?? 0) <= rareShare * seeds;
  const fail = (n: number): string => (n === 1 ? 'fails' : 'fail');
  return [
    isRare ? 'rare: ' : '',
    `${failed} of ${count(seeds, 'rerun')} with other timing ${fail(failed)} this way`,
    situation ? ` when the fault hits ${situationText(situation)}` : '',
    failedOtherwise ? `; ${failedOtherwise} more ${fail(failedOtherwise)} in another way` : '',
  ].join('');
}

/** Such as `the leader while it runs 1 new task of web (starting) and no task of db`. */
function situationText({ machines, tasks }: Situation): string {
  const roles = groupsOf(machines, (role) => role).map(([role, ...others]) => {
    const noun = role === 'follower' ? 'non-leading manager' : role;
    return role === 'leader'
      ? 'the leader'
      : others.length === 0
        ? `a ${noun}`
        : count(others.length + 1, noun);
  });
  const hosted = tasks.map(({ service, count: n, version, state }) => {
    const noun = version === undefined ? 'task' : `${version} task`;
    return `${n === 0 ? `no ${noun}` : count(n, noun)} of ${service}${state ? ` (${state})` : ''}`;
  });
  if (hosted.length === 0) return listOf(roles);
  return `${listOf(roles)} while ${machines.length === 1 ? 'it runs' : 'they run'} ${listOf(hosted)}`;
}
