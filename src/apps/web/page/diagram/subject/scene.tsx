// Draws the scene, the main part of the playground's diagram: one part for each subject, and the machines. A
// subject is something that the diagram focuses on, such as a service or an election (see state/subject.ts).
//
// When a lesson step or a replay names the subjects, the scene is "captioned": it has a one-line summary of
// the subjects, and omits everything else. Otherwise each swarm also shows its managers and services, with
// their menus, above its drawing.
//
// A `SubjectState` is a subject's data at the shown moment, of kind `missing` if the subject does not exist.

import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { viewOf } from '../../../../../lab/observe/view-model/subject.ts';
import type { UpdateViewModel } from '../../../../../lab/observe/view-model/update-view.ts';
import { maxDetailedMachines, type SwarmView } from '../../../../../lab/observe/view-model/view-model.ts';
import type { SubjectState } from '../../../../../tools/lessons/subject-state.ts';
import { phone } from '../../state/preferences.ts';
import { isCaptioned, subjectStates, subjectSwarm, subjects } from '../../state/subject.ts';
import { raftStage } from '../../state/views.ts';
import { machines, updates } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { Balancers } from '../balancers.tsx';
import { Heat } from '../heat-map.tsx';
import { Log, LogNote } from '../log.tsx';
import { Cards, SwarmCards } from '../machines.tsx';
import { Managers } from '../managers.tsx';
import { MessageList } from '../message-list.tsx';
import { NetworkView } from '../network/network.tsx';
import { Objects } from '../objects.tsx';
import { Pending } from '../pending.tsx';
import { Registry } from '../registry.tsx';
import { FileServer } from '../resources.tsx';
import { Ring } from '../ring.tsx';
import { ServiceButton, Services } from '../services.tsx';
import { swarms } from '../swarms.ts';
import { Plates } from '../tiles.tsx';
import { UpdateView } from '../update.tsx';
import { Election } from './election.tsx';
import { logAround, machinesAbout, mostConcerned, servicesAbout, withTasksOf } from './focus.ts';
import { TaskHistory } from './history.tsx';
import { SettingsCard } from './settings.tsx';
import { useTravel } from './travel.ts';

/** Machines that are too many for cards are drawn as tiles up to this number, and as a heat map above it. */
export const maxPlates = 300;

export function Scene(): JSX.Element {
  const [t, all, [main]] = [texts.value, machines.value, subjects.value];
  if (main !== undefined && viewOf(main) === 'network') {
    const view = <NetworkView />;
    return isCaptioned.value ? <div class="scene">{view}</div> : view;
  }
  if (isCaptioned.value) return <Picture index={0} />;
  const outside = all.filter((machine) => machine.swarm === undefined);
  const isRaftView = raftStage.value !== undefined && swarms.value.length > raftStage.value;
  return (
    <>
      {swarms.value.length === 0 && <Surroundings />}
      {swarms.value.map(
        (swarm, index) =>
          (!isRaftView || index === raftStage.value) && <Swarm key={index} swarm={swarm} index={index} />,
      )}
      {!isRaftView &&
        all.length > maxDetailedMachines &&
        (all.length > maxPlates ? <Heat /> : <Plates machines={all} />)}
      {!isRaftView && all.length <= maxDetailedMachines && outside.length > 0 && (
        <div class="scene">
          <Cards
            title={swarms.value.length > 0 ? t.outside : t.machines}
            machines={outside}
            showsTitle={swarms.value.length > 0}
          />
        </div>
      )}
    </>
  );
}

function titleOf(index: number): string | undefined {
  return swarms.value.length > 1 ? texts.value.swarmNumber(index + 1) : undefined;
}

function Swarm({ swarm, index }: { readonly swarm: SwarmView; readonly index: number }): JSX.Element {
  const hasCards = machines.value.length <= maxDetailedMachines;
  const showsObjects = raftStage.value === undefined;
  return (
    <section class="swarm" aria-label={titleOf(index)}>
      <Managers swarm={swarm} index={index} title={titleOf(index)} showsReady={!hasCards && index === 0} />
      {showsObjects && hasCards && <Services services={swarm.services} />}
      {showsObjects && hasCards && swarm.objects !== undefined && <Objects objects={swarm.objects} />}
      {showsObjects && index === 0 && <Surroundings />}
      <Picture index={index} />
    </section>
  );
}

/** The hosts that are not swarm nodes: the registry and the load balancers. */
function Surroundings(): JSX.Element {
  return (
    <>
      <Registry />
      <Balancers />
    </>
  );
}

/** The subjects and machines of one swarm, which fit.ts zooms. @param index the swarm's index in `swarms` */
function Picture({ index }: { readonly index: number }): JSX.Element {
  const states = index === subjectSwarm.value ? subjectStates.value : [];
  const scene = useRef<HTMLDivElement>(null);
  useTravel(scene);
  return (
    <div class="scene" ref={scene}>
      {isCaptioned.value && <Summary states={states} />}
      {states.map((state, i) => (
        <Part key={i} state={state} isAlone={states.length === 1} />
      ))}
      {needsMachines(states) && <Machines states={states} index={index} />}
    </div>
  );
}

interface StatesProps {
  readonly states: readonly SubjectState[];
}

function Summary({ states }: StatesProps): JSX.Element {
  const [swarm] = swarms.value;
  const has = (kind: SubjectState['kind']): boolean => states.some((state) => state.kind === kind);
  const objects = states.flatMap((state) => ('object' in state ? state.object : []));
  return (
    <div class="summary">
      {swarm && has('quorum') && <Managers swarm={swarm} index={0} title={undefined} showsReady={false} />}
      {servicesAbout(subjects.value, swarm?.services ?? []).map((service) => (
        <ServiceButton
          key={service.id}
          service={service}
          showsMode
          showsImage={has('update') || !phone.value}
        />
      ))}
      {states.map((state, i) => (
        <Absent key={i} state={state} />
      ))}
      {objects.length > 0 && <Objects objects={objects} />}
      {has('image') && <Registry />}
    </div>
  );
}

function Absent({ state }: { readonly state: SubjectState }): JSX.Element | null {
  const t = texts.value;
  if (state.kind !== 'missing' || state.subject.name === '') return null;
  const { subject, placements } = state;
  return (
    <span class="chip absent">
      <b>{subject.name}</b>{' '}
      {subject.kind === 'service' ? t.noSuchService(placements.length > 0) : t.doesNotExist}
    </span>
  );
}

function updateOf(state: SubjectState): UpdateViewModel | undefined {
  return state.kind === 'update'
    ? updates.value.find(({ serviceId }) => serviceId === state.service.id)
    : undefined;
}

interface PartProps {
  readonly state: SubjectState;
  readonly isAlone: boolean;
}

/** Draws one subject, apart from its machines. Subjects that appear only on the machines draw nothing. */
function Part({ state, isAlone }: PartProps): JSX.Element | null {
  const swarm = swarms.value[subjectSwarm.value];
  const update = updateOf(state);
  if (update !== undefined) return <UpdateView update={update} />;
  if (state.kind === 'file')
    return (
      <figure class="file">
        <figcaption>{state.name}</figcaption>
        <pre>{state.text.trimEnd()}</pre>
      </figure>
    );
  if (state.kind === 'settings') return <SettingsCard state={state} />;
  if (swarm === undefined) return null;
  const ring = <Ring swarm={swarm} isNumbered={state.kind === 'message'} />;
  switch (state.kind) {
    case 'volume':
      return <FileServer state={state} />;
    case 'task':
    case 'logs':
      return <TaskHistory state={state} />;
    case 'vote':
      if (!isCaptioned.value) return ring;
      return (
        <>
          {(isAlone || state.candidacies.length === 0) && ring}
          <Election state={state} />
        </>
      );
    case 'message':
      return (
        <>
          {ring}
          <MessageList swarm={swarm} />
        </>
      );
    case 'entry':
      if (!isCaptioned.value)
        return (
          <div class="whole-row">
            <Log swarm={swarm} showsProgress={!phone.value} />
            <LogNote swarm={swarm} />
          </div>
        );
      return <Log swarm={logAround(swarm, state.index, phone.value ? 3 : 4)} marked={state.index} />;
    case 'missing':
      return state.subject.kind === 'entry' ? (
        <Log swarm={logAround(swarm, undefined, 3)} marked={0} />
      ) : null;
    default:
      return null;
  }
}

/**
 * Whether to draw the machines. Without a caption, only Raft messages or an update replace them. With one,
 * they are drawn for subjects that appear on machines, and in place of an update that has nothing to draw or
 * of a missing main subject. A missing log entry is the exception, because `Part` draws the log for it.
 */
function needsMachines(states: readonly SubjectState[]): boolean {
  if (!isCaptioned.value) return !states.some((state) => state.kind === 'message' || updateOf(state));
  return states.some((state, i) => {
    if (state.kind === 'missing' && i === 0) return state.subject.kind !== 'entry';
    if (state.kind === 'update') return updateOf(state) === undefined;
    const { kind } = state.kind === 'missing' ? state.subject : state;
    return ['service', 'stack', 'image', 'node', 'volume', 'quorum'].includes(kind);
  });
}

function Machines({ states, index }: StatesProps & { readonly index: number }): JSX.Element {
  const t = texts.value;
  const swarm = swarms.value[index];
  const services = servicesAbout(subjects.value, swarm?.services ?? []);
  if (swarm !== undefined && !isCaptioned.value) {
    const members = machines.value.filter((machine) => machine.swarm === index);
    return (
      <div class="hosts">
        <Pending swarm={services.length > 0 ? { ...swarm, services } : swarm} />
        {machines.value.length <= maxDetailedMachines && (
          <SwarmCards
            title={t.machinesOf(titleOf(index))}
            swarm={swarm}
            machines={withTasksOf(services, members)}
          />
        )}
      </div>
    );
  }
  const concerned = machinesAbout(subjects.value, services, machines.value);
  const shown = mostConcerned(concerned);
  if (swarm === undefined) return <Cards title={t.machines} machines={shown} />;
  if (swarms.value.length > 1) {
    return (
      <div class="sides">
        {swarms.value.map((_, i) => (
          <Cards
            key={i}
            title={t.swarmNumber(i + 1)}
            machines={shown.filter((machine) => (machine.swarm ?? 0) === i)}
            showsTitle
          />
        ))}
      </div>
    );
  }
  const oldNodes = states.flatMap((state) => (state.kind === 'node' ? state.oldEntries : []));
  const isPartitioned = shown.every(({ name }) => swarm.sides?.some((side) => side.machines.includes(name)));
  return (
    <div class="hosts">
      <Pending swarm={{ ...swarm, services }} />
      {isPartitioned ? (
        <SwarmCards title={t.machines} swarm={{ ...swarm, oldNodes }} machines={shown} />
      ) : (
        <Cards title={t.machines} machines={shown} oldNodes={oldNodes} />
      )}
      {shown.length < concerned.length && (
        <p class="soft">{t.otherMachines(concerned.length - shown.length)}</p>
      )}
    </div>
  );
}
