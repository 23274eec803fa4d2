// The managers of one swarm: one line while Raft is quiet, and the ring and log during an election or on request.
// The Raft view can also take the whole stage, with the messages in flight.

import { computed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { hasQuorum, type SwarmView } from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { namedInLesson, showsRaft } from '../state/lesson.ts';
import { phone } from '../state/preferences.ts';
import { raftStage, shownView } from '../state/views.ts';
import { machines, marks, now, speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { Log, LogNote } from './log.tsx';
import { MessageList } from './message-list.tsx';
import { Ring } from './ring.tsx';

/** The window height in pixels from which the large ring leaves room for the machines. */
const tallWindow = 860;

/** Time is paused just after a leader has been replaced, so the outcome of the election is worth a look. */
const isPausedAtElection = computed(() => {
  const { terms } = marks.value;
  return (
    speed.value === 0 && terms.slice(1).some(({ from }) => from <= now.value && now.value - from < second)
  );
});

interface ManagersProps {
  readonly swarm: SwarmView;
  /** Its place in `swarms`. */
  readonly index: number;
  /** Its name, if there are several swarms. */
  readonly title: string | undefined;
  readonly showsRing: boolean;
  /** Whether the line also counts the machines that are up. */
  readonly showsReady: boolean;
}

export function Managers({ swarm, index, title, showsRing, showsReady }: ManagersProps): JSX.Element | null {
  const t = texts.value;
  const { leader, managers } = swarm;
  const isElecting = leader === undefined && hasQuorum(swarm) && managers.length > 1;
  const [choice, setChoice] = useState<boolean>();
  // Closing the ring lasts for one election. Opening it lasts until it is closed.
  useEffect(() => setChoice((open) => (open === true ? true : undefined)), [isElecting]);
  const hasRing = showsRing && showsRaft.value;
  // Before Raft is taught, the quorum of a single manager is only noise.
  if (!showsRaft.value && managers.length === 1 && leader !== undefined && title === undefined) return null;
  const isNamed = namedInLesson.value.has('Raft') && !phone.value;
  const isWhole = raftStage.value === index;
  const isOpen =
    !isWhole &&
    hasRing &&
    (choice ?? (isElecting || isNamed || (isPausedAtElection.value && managers.length > 1)));
  // The winner of an election is shown at once, as in the ring. Of two that lead, it has the higher term.
  const [head] = managers.filter(({ state }) => state === 'leads').sort((a, b) => b.term - a.term);
  const large =
    isElecting &&
    managers.length <= 5 &&
    innerHeight >= tallWindow &&
    managers.some(({ state }) => state === 'asks');
  return (
    <>
      <div class="where">
        {title !== undefined && <h2>{title}</h2>}
        {head === undefined ? (
          <b class="alarm">
            <Term of="leader">{t.nobodyLeads}</Term>
          </b>
        ) : (
          <span>
            <i class="lead" />
            <Term of="leader">{t.leaderLabel}</Term> <b>{head.name}</b>
            {showsRaft.value && t.comma}
            {showsRaft.value && <Term of="term">{t.term(head.term)}</Term>}
          </span>
        )}
        <Quorum swarm={swarm} />
        {showsReady && (
          <span>
            {t.machinesReady(
              machines.value.filter(({ truth }) => truth === 'on').length,
              machines.value.length,
            )}
          </span>
        )}
        <span class="view-buttons">
          {(isOpen || isWhole) && (
            <button
              type="button"
              class="quiet"
              onClick={() => {
                raftStage.value = isWhole ? undefined : index;
              }}
            >
              {isWhole ? t.backToMachines : t.wholeStage}
            </button>
          )}
          {hasRing && !isWhole && (
            <button type="button" class="fold" aria-expanded={isOpen} onClick={() => setChoice(!isOpen)}>
              {t.raft}
            </button>
          )}
        </span>
      </div>
      {isWhole && <RaftStage swarm={swarm} />}
      {isOpen && phone.value && <Ring swarm={swarm} size="phone" />}
      {isOpen && !phone.value && (
        <div class={`managers ${large ? 'large' : ''}`}>
          <Ring swarm={swarm} size={large ? 'large' : 'normal'} />
          <div>
            <Log swarm={swarm} />
            {managers.length <= 5 && <LogNote swarm={swarm} />}
          </div>
        </div>
      )}
    </>
  );
}

/** The views `raft` and `log`. They differ in what comes first. */
function RaftStage({ swarm }: { readonly swarm: SwarmView }): JSX.Element {
  const isLogFirst = shownView.value === 'log';
  const logs = (
    <div class="whole-row">
      <Log swarm={swarm} showsProgress={!phone.value} />
      {isLogFirst && <LogNote swarm={swarm} />}
    </div>
  );
  return (
    <div class="raft-stage">
      {isLogFirst && logs}
      <Ring swarm={swarm} size="stage" />
      <div>
        <MessageList swarm={swarm} />
        {!isLogFirst && <LogNote swarm={swarm} />}
      </div>
      {!isLogFirst && logs}
    </div>
  );
}

/** A box for each manager, and a line after as many as make a quorum. */
function Quorum({ swarm: { managers, quorum } }: { readonly swarm: SwarmView }): JSX.Element {
  const t = texts.value;
  const { reachable: up, needed } = quorum;
  return (
    <span class="quorum">
      <span class="pips" aria-hidden="true">
        {managers.map(({ name }, i) => (
          <i key={name} class={`${i < up ? '' : 'down'} ${i === needed - 1 ? 'need' : ''}`} />
        ))}
      </span>
      <span>
        <b class={up < needed ? 'alarm' : ''}>{t.up(up, managers.length)}</b>
        {t.comma}
        <Term of="quorum">{t.needed(needed)}</Term>
        {up === needed && up < managers.length && `${t.stop}${t.noOtherMayFail}`}
      </span>
    </span>
  );
}
