// The rows of a failure that say how long its outage lasts, and how many seeds fail.

import { count, listOf } from '../../lab/base/wording.ts';
import { timeText } from '../../lab/session/faults/schedule.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Odds, RunFailure } from '../diagnosis/diagnose.ts';
import type { WholeOutage } from '../diagnosis/outage.ts';
import { type Row, row } from './report.ts';

/** A failure is called rare if at most this share of the other seeds has it. */
const rareShare = 0.1;
/** Fewer seeds cannot show that a failure is rare. */
const minSeedsForRare = 10;
const maxNames = 3;

export function outageRows({ outage, odds }: RunFailure): readonly Row[] {
  return [...row('outage', outage && outageText(outage)), ...row('odds', odds && oddsText(odds))];
}

/** Rounded up, so that the text is a limit that the outage meets. */
export function secondsText(seconds: number): string {
  return seconds < 1 ? 'under 1s' : timeText(Math.ceil(seconds) * second);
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

function oddsText({ failed, seeds, aimedAt }: Odds): string {
  const isRare = seeds >= minSeedsForRare && failed <= rareShare * seeds;
  const aim = aimedAt === undefined ? '' : ` if the fault is aimed at ${listOf(aimedAt, maxNames)}`;
  return `${isRare ? 'rare: ' : ''}${failed} of ${count(seeds, 'other seed')} ${failed === 1 ? 'fails' : 'fail'}${aim}`;
}
