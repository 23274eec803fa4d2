// The picture of a step's or a replay's subjects: a line that sums them up, and a part for each kind.

import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import type { UpdateViewModel } from '../../../../../lab/observe/view-model/update-view.ts';
import type { SubjectState } from '../../../../../tools/lessons/subject-state.ts';
import { networkStage } from '../../state/network.ts';
import { phone } from '../../state/preferences.ts';
import { subjectStates, subjects } from '../../state/subject.ts';
import { machines, updates } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { Log } from '../log.tsx';
import { Cards, SwarmCards } from '../machines.tsx';
import { Managers } from '../managers.tsx';
import { MessageList } from '../message-list.tsx';
import { NetworkView } from '../network/network.tsx';
import { Objects } from '../objects.tsx';
import { Pending } from '../pending.tsx';
import { Registry } from '../registry.tsx';
import { Ring } from '../ring.tsx';
import { ServiceButton } from '../services.tsx';
import { swarms } from '../swarms.ts';
import { UpdateOfSubject } from '../update.tsx';
import { Election } from './election.tsx';
import { containersOf, logAround, machinesAbout, mostConcerned, servicesAbout } from './focus.ts';
import { TaskHistory } from './history.tsx';
import { useReplacements } from './replacements.ts';
import { SettingsCard } from './settings.tsx';

export function Scene(): JSX.Element {
  const states = subjectStates.value;
  const scene = useRef<HTMLDivElement>(null);
  useReplacements(scene);
  if (networkStage.value) {
    return (
      <div class="scene">
        <NetworkView />
      </div>
    );
  }
  return (
    <div class="scene" ref={scene}>
      <Summary states={states} />
      {states.map((state, i) => (
        <Part key={i} state={state} isAlone={states.length === 1} />
      ))}
      {needsMachines(states) && <Machines states={states} />}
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
      {swarm && has('quorum') && (
        <Managers swarm={swarm} index={-1} title={undefined} showsRing={false} showsReady={false} />
      )}
      {servicesAbout(subjects.value, swarm?.services ?? []).map((service) => (
        <ServiceButton
          key={service.id}
          service={{ ...service, running: containersOf(service, machines.value) }}
          showsMode
          showsImage={has('update') || !phone.value}
        />
      ))}
      {states.map((state, i) => state.kind === 'missing' && <Absent key={i} state={state} />)}
      {objects.length > 0 && <Objects objects={objects} />}
      {has('image') && <Registry />}
    </div>
  );
}

function Absent({
  state,
}: {
  readonly state: SubjectState & { readonly kind: 'missing' };
}): JSX.Element | null {
  const t = texts.value;
  const { subject, placements } = state;
  if (subject.name === '') return null;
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

/** What a subject draws besides the machines. */
function Part({
  state,
  isAlone,
}: {
  readonly state: SubjectState;
  readonly isAlone: boolean;
}): JSX.Element | null {
  const [swarm] = swarms.value;
  const update = updateOf(state);
  if (update !== undefined) return <UpdateOfSubject update={update} />;
  if (state.kind === 'file')
    return (
      <figure class="file">
        <figcaption>{state.name}</figcaption>
        <pre>{state.text.trimEnd()}</pre>
      </figure>
    );
  if (state.kind === 'settings') return <SettingsCard state={state} />;
  if (swarm === undefined) return null;
  const ring = <Ring swarm={swarm} size={phone.value ? 'phone' : 'stage'} />;
  switch (state.kind) {
    case 'task':
    case 'logs':
      return <TaskHistory state={state} />;
    case 'vote':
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
      return <Log swarm={logAround(swarm, state.index, phone.value ? 3 : 4)} marked={state.index} />;
    case 'missing':
      return state.subject.kind === 'entry' ? (
        <Log swarm={logAround(swarm, undefined, 3)} marked={0} />
      ) : null;
    default:
      return null;
  }
}

/** The machines also stand in for what does not exist yet. */
function needsMachines(states: readonly SubjectState[]): boolean {
  return states.some((state, i) => {
    if (state.kind === 'missing' && i === 0) return state.subject.kind !== 'entry';
    if (state.kind === 'update') return updateOf(state) === undefined;
    const { kind } = state.kind === 'missing' ? state.subject : state;
    return ['service', 'stack', 'image', 'node', 'volume', 'quorum'].includes(kind);
  });
}

function Machines({ states }: StatesProps): JSX.Element {
  const t = texts.value;
  const [swarm] = swarms.value;
  const services = servicesAbout(subjects.value, swarm?.services ?? []);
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
            machines={shown.filter((each) => (each.swarm ?? 0) === i)}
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
