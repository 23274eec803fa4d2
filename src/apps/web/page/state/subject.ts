// Chooses the subjects of the playground's diagram, and computes their state at the moment that is shown. A
// subject is something that the diagram focuses on, such as the service `web`, a volume or an election.
//
// A lesson step, a chapter or a finding's replay names its subjects. The diagram then draws only those subjects,
// under a one-sentence caption. Otherwise the subjects follow from the view that the user has selected, an
// election, a violated property or the last command.

import { computed, signal } from '@preact/signals';
import { type DiagramSubject, viewOf } from '../../../../lab/observe/view-model/subject.ts';
import { hasQuorum, maxDetailedMachines, swarmsOf } from '../../../../lab/observe/view-model/view-model.ts';
import { plainText, sectionAt } from '../../../../tools/lessons/lesson.ts';
import type { RaftEvent } from '../../../../tools/lessons/subject-raft.ts';
import { type SubjectState, stateOf } from '../../../../tools/lessons/subject-state.ts';
import { captionOf } from '../../../../tools/lessons/subject-text.ts';
import { violationsIn } from '../../property-view.ts';
import type { TimelineEvent } from '../../protocol.ts';
import { strandedLeader } from '../diagram/headline.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { chapter, stepSubjects, toldSubjects } from './chapters.ts';
import { lastChangedServices } from './last-change.ts';
import { lessonView, showsRaft } from './lesson.ts';
import { isPacketMoving, networkStage, stepRequests } from './network.ts';
import { replayFocus } from './replay.ts';
import { raftStage, shownUpdate, shownView, stepView } from './views.ts';
import { beside, branches, files, machines, marks, now, shown, speed, swarm } from './world.ts';

/** Whether the user has asked to see the whole swarm. Reset when `focusKey` changes. */
export const showsEverything = signal(false);

const none: readonly DiagramSubject[] = [];

/** The subjects that the lesson step, the chapter or the replay names, whether or not they are drawn. */
export const namedSubjects = computed((): readonly DiagramSubject[] => {
  // `beside` is set while two branches are compared.
  if (beside.value !== undefined) return none;
  if (replayFocus.value !== undefined && stepSubjects.value === undefined) return replayFocus.value.subjects;
  // A large swarm's view model lacks details that some subjects of lessons need. Replays do not need them,
  // and neither do the steps of Raft and updates.
  const [ofStep] = stepSubjects.value ?? [];
  if (machines.value.length > maxDetailedMachines && (!ofStep || viewOf(ofStep) === 'machines')) return none;
  if (toldSubjects.value !== undefined) return toldSubjects.value;
  const view = lessonView.value;
  if (view === undefined || branches.value[shown.value]?.isLesson !== true) return none;
  return sectionAt(view.lesson, view.state.position)?.subjects ?? none;
});

/** Whether the diagram draws only the named subjects, under a caption. */
export const isCaptioned = computed(() => {
  const [main] = namedSubjects.value;
  // False once the user opens or closes the network view, if the main subject needs the other view.
  return main !== undefined && !showsEverything.value && (viewOf(main) === 'network') === networkStage.value;
});

/** The first unmet condition of the step's goal, once the learner has run commands of their own. */
const unmetGoal = computed(() => {
  const view = lessonView.value;
  return view?.hasDetour ? view.checklist?.find(({ isMet }) => !isMet) : undefined;
});

/**
 * While the learner's attempt misses the goal, moves a service that lacks tasks to the front, because it
 * shows the cause. The subjects of the network view are then dropped.
 */
function withCauseFirst(named: readonly DiagramSubject[]): readonly DiagramSubject[] {
  // The clock stops at the end of a command, so the missing tasks may not have been created yet.
  const short = swarm.value?.services.filter(({ pending, running, wanted }) => pending || running < wanted);
  const stuck = named.find(
    ({ kind, name }) => kind === 'service' && short?.some((each) => each.name === name),
  );
  if (stuck === undefined || unmetGoal.value === undefined) return named;
  return [stuck, ...named.filter((other) => other !== stuck && viewOf(other) !== 'network')];
}

/**
 * The services to focus on outside lessons: the service of a property that was violated since the last
 * command, or else the services that were changed last. Empty if that would be all services, and with many
 * machines or several swarms.
 */
export const followedServices = computed((): readonly string[] => {
  const { timelineEvents, properties } = marks.value;
  const all = swarm.value?.services.map(({ name }) => name) ?? [];
  const isLarge = machines.value.length > maxDetailedMachines;
  if (stepView.value !== undefined || isLarge || swarmsOf(swarm.value).length > 1) return [];
  const typedAt = timelineEvents.findLast(({ what, at }) => what === 'line' && at <= now.value)?.at ?? 0;
  const violation = violationsIn(properties).find(({ at }) => at >= typedAt);
  const names = violation ? [violation.subject] : lastChangedServices(timelineEvents, now.value);
  const followed = all.filter((name) => names.includes(name));
  return followed.length < all.length ? followed : [];
});

/** The index of a swarm that is electing a leader, or has just elected one while time is paused; else -1. */
const electingSwarm = computed(() => {
  const hasJustElected = marks.value.terms
    .slice(1)
    .some(({ from }) => from <= now.value && now.value - from < second);
  return swarmsOf(swarm.value).findIndex(
    (each) =>
      showsRaft.value &&
      each.managers.length > 1 &&
      (each.leader === undefined || strandedLeader(each.managers, machines.value) !== undefined
        ? hasQuorum(each)
        : hasJustElected && speed.value === 0),
  );
});

/** The index of the subjects' swarm: 0 under a caption, else that of the Raft view, update or election. */
export const subjectSwarm = computed((): number => {
  const isUpdated = ({ id }: { readonly id: string }): boolean => id === shownUpdate.value?.serviceId;
  const updated = swarmsOf(swarm.value).findIndex(({ services }) => services.some(isUpdated));
  return isCaptioned.value
    ? 0
    : (raftStage.value ?? Math.max(0, updated < 0 ? electingSwarm.value : updated));
});

const latestSubjects = computed((): readonly DiagramSubject[] => {
  if (isCaptioned.value) return withCauseFirst(namedSubjects.value);
  const about = (kind: DiagramSubject['kind'], name = ''): DiagramSubject => ({ kind, name });
  const view = shownView.value;
  if (view === 'network' && machines.value.length <= maxDetailedMachines) return [about('request')];
  if (view === 'raft') return [about('message'), about('entry')];
  if (view === 'log') return [about('entry'), about('message')];
  const vote = electingSwarm.value === subjectSwarm.value ? [about('vote')] : [];
  if (shownUpdate.value !== undefined) return [...vote, about('update', shownUpdate.value.service)];
  return [
    ...vote,
    ...(showsEverything.value ? [] : followedServices.value.map((name) => about('service', name))),
  ];
});

const subjectsKey = computed(() => JSON.stringify(latestSubjects.value));

/**
 * The current subjects, main subject first. If empty, the diagram draws all services on all machines. The
 * array is replaced only when its content changes, so that dependent signals do not recompute.
 */
export const subjects = computed((): readonly DiagramSubject[] =>
  subjectsKey.value === '[]' ? none : latestSubjects.peek(),
);

/** Changes with the branch, the lesson step and, if no subjects are named, the followed services. */
const focusKey = computed(() =>
  JSON.stringify([
    shown.value,
    chapter.value?.from,
    lessonView.value?.name,
    lessonView.value?.state.position,
    namedSubjects.value.length === 0 && followedServices.value,
  ]),
);
focusKey.subscribe(() => {
  showsEverything.value = false;
});

function isRaftEvent(event: TimelineEvent): event is TimelineEvent & RaftEvent {
  return ['no-leader', 'asks', 'leads', 'refused', 'discarded'].includes(event.what);
}

/** The state of each of `subjects`, in the same order. */
export const subjectStates = computed((): readonly SubjectState[] => {
  if (subjects.value.length === 0 || swarm.value === undefined) return [];
  const swarmView = swarmsOf(swarm.value)[subjectSwarm.value];
  const world = {
    picture: { ...swarm.value, ...swarmView, now: now.value, machines: machines.value },
    raftEvents: marks.value.timelineEvents.filter(isRaftEvent).filter(({ at }) => at <= now.value),
    requests: stepRequests.value,
    readFile: (name: string) => files.value.find((file) => file.name === name)?.text,
  };
  return subjects.value.map((subject) => stateOf(subject, world));
});

/** The sentence about the main subject, in the page's language. Undefined unless `isCaptioned`. */
export const caption = computed((): string | undefined => {
  const t = texts.value.captions;
  const [main] = isCaptioned.value ? subjectStates.value : [];
  // Name the unmet goal. It is checked on a copy of the world, so there are no requests of it to draw.
  if (main?.kind === 'missing' && unmetGoal.value) return t.notMet(plainText(unmetGoal.value.text));
  if ((main?.kind === 'request' || main?.kind === 'packet') && isPacketMoving.value) return t.onItsWay();
  return main && (replayFocus.value?.caption ?? captionOf(main, t));
});
