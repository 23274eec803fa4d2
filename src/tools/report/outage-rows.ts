// The rows of a failure that say how long its outage lasts, and how many seeds fail.

import { groupsOf } from '../../lab/base/groups.ts';
import { timeText } from '../../lab/base/time.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { phaseLines, secondsText } from '../../lab/explain/phase-text.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Odds, RunFailure, Situation } from '../diagnosis/diagnose.ts';
import type { WholeOutage } from '../diagnosis/outage.ts';
import { listRows, type Row, row } from './report.ts';

/** A failure is called rare if at most this share of the other seeds has it. */
const rareShare = 0.1;
/** Fewer seeds cannot show that a failure is rare. */
const minSeedsForRare = 10;
const maxNames = 3;

export function outageRows({ outage, odds }: RunFailure): readonly Row[] {
  const { phases = [], isOver = true } = outage?.length ?? {};
  return [
    ...listRows('outage', outage ? [outageText(outage), ...phaseLines(phases, english, !isOver)] : []),
    ...row('odds', odds && oddsText(odds)),
  ];
}

function outageText({ length, cause }: WholeOutage): string {
  const { seconds, isOver, needsNoRepair, isEndless, repair } = length;
  if (isOver) return secondsText(seconds) + (needsNoRepair ? ', and it needs no repair' : '');
  const soFar = `over ${timeText(Math.floor(seconds) * second)}`;
  if (repair === undefined) return isEndless ? 'it does not end by itself' : `${soFar}, and not over by then`;
  if (repair.seconds === undefined)
    return isEndless
      ? 'it does not end, even if the faults are repaired'
      : `${soFar}, and not over after a repair`;
  const { machines } = repair;
  const back = `${listOf(machines, maxNames)} ${machines.length === 1 ? 'is' : 'are'} back`;
  const awaited =
    machines.length === 0
      ? 'the faults are repaired'
      : cause?.kind === 'no quorum' && machines.length > 1
        ? 'a majority of the managers is back'
        : back;
  return `until ${awaited}${repair.seconds < 1 ? '' : `, and then ${secondsText(repair.seconds)} more`}`;
}

function oddsText({ failed, seeds, failedOtherwise, situation }: Odds): string {
  const isRare = seeds >= minSeedsForRare && failed <= rareShare * seeds;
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
