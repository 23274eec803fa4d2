// A one-line summary of a swarm's managers in the diagram: the leader and its term, the quorum, and the
// button that opens the Raft view.

import type { JSX } from 'preact';
import type { SwarmView } from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { showsRaft } from '../state/lesson.ts';
import { raftStage } from '../state/views.ts';
import { machines } from '../state/world.ts';
import { texts } from '../texts/texts.ts';

interface ManagersProps {
  readonly swarm: SwarmView;
  /** The swarm's index in `swarms`. */
  readonly index: number;
  /** The swarm's title. Undefined unless there are several swarms. */
  readonly title: string | undefined;
  /** Whether the line also counts the machines that are up. */
  readonly showsReady: boolean;
}

export function Managers({ swarm, index, title, showsReady }: ManagersProps): JSX.Element | null {
  const t = texts.value;
  const { leader, managers } = swarm;
  // Hide the line for a single manager in lessons that do not show Raft, where its quorum is only noise.
  if (!showsRaft.value && managers.length === 1 && leader !== undefined && title === undefined) return null;
  const isOpen = raftStage.value === index;
  // Show an election's winner at once, as ring.tsx does. If two managers lead, the higher term wins.
  const [newestLeader] = managers.filter(({ state }) => state === 'leads').sort((a, b) => b.term - a.term);
  return (
    <div class="where">
      {title !== undefined && <h2>{title}</h2>}
      {newestLeader === undefined ? (
        <b class="alarm">
          <Term of="leader">{t.nobodyLeads}</Term>
        </b>
      ) : (
        <span>
          <i class="lead" />
          <Term of="leader">{t.leaderLabel}</Term> <b>{newestLeader.name}</b>
          {showsRaft.value && t.comma}
          {showsRaft.value && <Term of="term">{t.term(newestLeader.term)}</Term>}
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
      {showsRaft.value && (
        <span class="view-buttons">
          <button
            type="button"
            class="quiet"
            onClick={() => {
              raftStage.value = isOpen ? undefined : index;
            }}
          >
            {isOpen ? t.backToMachines : t.raft}
          </button>
        </span>
      )}
    </div>
  );
}

/** Draws a box for each manager, with a line after the number of boxes that a quorum needs. */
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
