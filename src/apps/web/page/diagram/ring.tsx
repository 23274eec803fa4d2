// The managers of one swarm as a ring: the leader, election timeouts, votes and messages.

import type { ComponentChildren, JSX } from 'preact';
import { hasQuorum, type ManagerViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import type { LinkViewModel } from '../../protocol.ts';
import { machineOpener } from '../panels/machine-menu.ts';
import { hidesTimeouts, namedClass } from '../state/lesson.ts';
import { phone } from '../state/preferences.ts';
import { links, machines, now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { isCrossedOut } from './log.tsx';
import { Messages, type MessagesProps } from './messages.tsx';
import { type Place, type RingShape, ringOf } from './ring-layout.ts';

/** The height of a line of text below a manager. */
const lineHeight = 16;

interface RingProps extends Omit<MessagesProps, 'shape'> {
  readonly shape?: RingShape;
  /** Drawn below the managers. */
  readonly children?: ComponentChildren;
}

export function Ring({ swarm, children, ...props }: RingProps): JSX.Element {
  const { managers, leader } = swarm;
  const { shape = ringOf(managers.length, phone.value) } = props;
  const situation: Situation = {
    now: now.peek(),
    canElect: hasQuorum(swarm),
    hasLeader: leader !== undefined,
    cut: new Set(machines.value.filter(({ truth }) => truth === 'cut').map(({ name }) => name)),
    electionTerm: managers.find(({ state }) => state === 'asks' || state === 'leads')?.term,
    managerCount: managers.length,
    unableToVote: managers.filter(({ state }) => isCrossedOut(state)).length,
  };
  const placed = managers.flatMap((manager, i) => {
    const place = shape.places[i];
    return place === undefined ? [] : [{ manager, place, number: i + 1 }];
  });
  const { width, height, radius } = shape;
  return (
    <div class="ring-box" style={{ '--width': `${width}px`, '--height': `${height}px` }}>
      <svg class="ring" width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        {children}
        <Wires places={shape.places} managers={managers} leader={leader} links={links.value} />
        {placed.map(({ manager, place, number }) => (
          <Manager
            key={manager.name}
            manager={manager}
            place={place}
            shape={shape}
            number={number}
            situation={situation}
          />
        ))}
        <Messages {...props} shape={shape} swarm={swarm} />
      </svg>
      {placed.map(({ manager, place }) => (
        <button
          key={manager.name}
          type="button"
          class="spot"
          style={{
            left: `${place.x - radius}px`,
            top: `${place.y - radius}px`,
            width: `${radius * 2}px`,
            height: `${radius * 2}px`,
          }}
          {...machineOpener(manager.name)}
          aria-label={`${manager.name}: ${roleOf(manager, situation)}`}
        />
      ))}
    </div>
  );
}

/** What the label of each manager depends on. */
interface Situation {
  readonly now: number;
  readonly canElect: boolean;
  readonly hasLeader: boolean;
  /** The machines that a partition cuts off. */
  readonly cut: ReadonlySet<string>;
  /** The term of the current candidate, or of the winner that does not lead yet. */
  readonly electionTerm: number | undefined;
  readonly managerCount: number;
  /** The number of managers that are off, stopped or have left. */
  readonly unableToVote: number;
}

/** What a manager does now, in a few words. */
function roleOf(
  manager: ManagerViewModel,
  { now, canElect, hasLeader, cut, electionTerm }: Situation,
): string {
  const t = texts.value;
  switch (manager.state) {
    case 'leads':
      return `${t.leads}, ${t.term(manager.term)}`;
    case 'follows':
      return hasLeader
        ? t.follows(manager.term)
        : manager.term === electionTerm
          ? t.hasVoted(manager.term)
          : t.hearsNobody;
    case 'asks':
      return cut.has(manager.name) || !canElect ? t.alone : t.asksForVotes(manager.term);
    case 'off':
      return manager.since === undefined ? t.noPower : t.noPowerFor(now - manager.since);
    case 'stopped':
      return t.dockerStopped;
    case 'locked':
      return t.diskLocked;
    case 'left':
      return t.hasLeft;
  }
}

/** The lines below a manager's name. */
function linesOf(manager: ManagerViewModel, situation: Situation): readonly string[] {
  const t = texts.value;
  const { name, state, term, votes, votedFor } = manager;
  const role = state === 'leads' ? t.term(term) : roleOf(manager, situation);
  if (votes !== undefined) return [t.candidateIn(term), t.votesShort(votes.got, votes.needed)];
  if (state !== 'follows') return [role];
  return [
    t.term(term),
    ...(votedFor === undefined ? [] : [t.votedFor(votedFor === name ? undefined : votedFor)]),
  ];
}

interface WiresProps {
  readonly places: readonly Place[];
  readonly managers: readonly ManagerViewModel[];
  readonly leader: string | undefined;
  readonly links: readonly LinkViewModel[];
}

function Wires({ places, managers, leader, links: states }: WiresProps): JSX.Element {
  const wires = managers.flatMap((from, i) =>
    managers.slice(i + 1).flatMap((to, j) => {
      const [a, b] = [places[i], places[i + 1 + j]];
      // With more than five managers, only the links of the leader and of candidates are drawn.
      const isDrawn =
        managers.length <= 5 || [from, to].some(({ name, state }) => name === leader || state === 'asks');
      if (a === undefined || b === undefined || !isDrawn) return [];
      const state = states.find(
        (link) =>
          (link.from === from.name && link.to === to.name) ||
          (link.from === to.name && link.to === from.name),
      )?.state;
      return [{ key: `${from.name}/${to.name}`, d: `M${a.x} ${a.y}L${b.x} ${b.y}`, state }];
    }),
  );
  return (
    <>
      {wires.map(({ key, d, state }) => (
        <path key={key} class={`wire ${state ?? ''}`} d={d} />
      ))}
    </>
  );
}

interface ManagerProps {
  readonly manager: ManagerViewModel;
  readonly place: Place;
  readonly shape: RingShape;
  readonly number: number;
  readonly situation: Situation;
}

const classes = {
  leads: 'leader',
  follows: 'follower',
  asks: 'candidate',
  off: 'off',
  stopped: 'off',
  locked: 'off',
  left: 'off',
};

function Manager(props: ManagerProps): JSX.Element {
  const { manager, place, shape, situation } = props;
  const { managerCount, cut } = situation;
  const isCutOff = cut.has(manager.name);
  const { x, y } = place;
  const r = shape.radius;
  const hasLabelBeside = props.number === 1 && managerCount === 3;
  const lines = linesOf(manager, situation);
  const isAbove = y < shape.height / 2 - 1;
  const usual: Place['label'] = hasLabelBeside
    ? [x + r + 12, y - 20, 'start']
    : [x, isAbove ? y - r - 9 - lineHeight * lines.length : y + r + 17, 'middle'];
  const [labelX, labelY, anchor] = place.label ?? usual;
  return (
    <g class={`${classes[manager.state]} ${namedClass(manager.name)}`}>
      {manager.state === 'asks' && !isCutOff && <circle class="glow" cx={x} cy={y} r={r + 5} />}
      {classes[manager.state] === 'off' && <circle cx={x} cy={y} r={r} class="ground" />}
      <circle class="face" cx={x} cy={y} r={r} />
      {manager.clock !== undefined && !hidesTimeouts.value && (
        <circle
          class="clock"
          cx={x}
          cy={y}
          r={r}
          transform={`rotate(-90 ${x} ${y})`}
          stroke-dasharray={`${(2 * Math.PI * r * Math.max(0, manager.clock.left)) / manager.clock.of} ${2 * Math.PI * r}`}
        />
      )}
      <Inside {...props} />
      {!shape.small && (
        <>
          <text class="who" x={labelX} y={labelY} text-anchor={anchor}>
            {manager.name}
          </text>
          {lines.map((line, i) => (
            <text
              key={line}
              class={`what ${isCrossedOut(manager.state) ? 'bad' : ''}`}
              x={labelX}
              y={labelY + lineHeight * (i + 1)}
              text-anchor={anchor}
            >
              {line}
            </text>
          ))}
        </>
      )}
    </g>
  );
}

/** The content of a manager's circle, such as its votes or the rest of its election timeout (`clock`). */
function Inside({ manager, place: { x, y }, shape, number, situation }: ManagerProps): JSX.Element {
  const { managerCount, unableToVote, cut } = situation;
  const t = texts.value;
  const r = shape.radius;
  const word = (text: string) => (
    <text class="in" x={x} y={y + 4}>
      {text}
    </text>
  );
  if (isCrossedOut(manager.state)) {
    const c = r * 0.34;
    return <path class="cross" d={`M${x - c} ${y - c}l${2 * c} ${2 * c}m0 ${-2 * c}l${-2 * c} ${2 * c}`} />;
  }
  if (shape.small) return word(String(number));
  if (manager.state === 'leads') return word(t.leads);
  if (manager.state === 'locked') return word(t.locked);
  const { votes, clock } = manager;
  if (manager.state === 'asks' && votes !== undefined) {
    if (cut.has(manager.name) || managerCount > 5) return word(t.votesOf(votes.got, managerCount));
    const step = Math.min(16, (r * 1.5) / managerCount);
    return (
      <>
        {Array.from({ length: managerCount }, (_, i) => {
          const state =
            i < votes.got ? 'got' : i >= managerCount - votes.refused - unableToVote ? 'never' : '';
          return (
            <rect
              key={`${i}`}
              class={`vote ${state}`}
              x={x - (step * managerCount) / 2 + step * i + 2}
              y={y - 7}
              width={step - 4}
              height={14}
              rx={2.5}
            />
          );
        })}
      </>
    );
  }
  return word(
    clock === undefined || hidesTimeouts.value
      ? ''
      : t.shortSeconds(Math.ceil(Math.max(0, clock.left) / second)),
  );
}
