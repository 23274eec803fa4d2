// The fixes from the catalogue that a failed test can try for one service, with their preconditions. A candidate
// is false if it would change nothing. Whether it does harm is for the judge to find.

import { timeText } from '../../lab/base/time.ts';
import { count } from '../../lab/base/wording.ts';
import { edits, type SpecEdit } from '../../lab/fixes/catalogue.ts';
import {
  createFlags,
  fileChanges,
  fileKeys,
  loginCommand,
  settingsFor,
  typedOptions,
  updateCommand,
} from '../../lab/fixes/forms.ts';
import { addedHealthCheck, proposedTest, unknownTest } from '../../lab/fixes/health-tests.ts';
import { editsAgainst } from '../../lab/fixes/races.ts';
import { usualValues } from '../../lab/fixes/usual-values.ts';
import type { Typo } from '../../lab/observe/cause/cause.ts';
import type { SettingKey } from '../../lab/observe/service-settings.ts';
import type { Session } from '../../lab/session/session.ts';
import { setFlags } from '../../lab/setup/settings.ts';
import type { CountedFailure } from '../../simulation/cluster/waits.ts';
import { namespaceLabel } from '../../simulation/docker/compose/convert/namespace.ts';
import { registryOf } from '../../simulation/docker/service/auth.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import { defaultRestartDelay } from '../../simulation/model/defaults.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { RaceName } from '../../simulation/model/races.ts';
import type { Resources, ServiceSpec } from '../../simulation/model/spec.ts';
import type { Candidate } from './candidate.ts';

/** A script may scale a service on purpose, so `findFix` changes this setting only at creation or deploy. */
export const replicasSetting: SettingKey = 'deploy.replicas';

const { startPeriod } = usualValues;

type Rollout = 'update' | 'rollback';

export type ServiceCandidates = ReturnType<typeof serviceCandidates>;

export function serviceCandidates(spec: ServiceSpec, session: Session) {
  const { name, mode, task, endpoint } = spec;
  const { constraints, maxReplicas } = task.placement;
  const { healthCheck } = task.container;
  const replicas = mode.kind === 'replicated' ? mode.replicas : 0;
  const equalityOn = (wanted: string): string | undefined =>
    constraints.find((written) =>
      usableConstraints([written]).some(({ key, operator }) => key === wanted && operator === '=='),
    );
  const pin = equalityOn('node.hostname');
  const form = formOf(spec, session);
  const { image } = task.container;
  const port = endpoint?.ports[0]?.targetPort ?? 80;
  // The option `health` has no command: the lab object supplies a stand-in.
  const test = form === typedOptions ? 'check' : proposedTest(image, port);
  const offer = (action: string, change: SpecEdit, price?: string): Candidate | false => {
    const setting = fileChanges(spec, change)[0]?.at.slice(2).join('.');
    if (setting === undefined) return false;
    const written = form(spec, change);
    // Most candidates are never tried, and finding their settings takes milliseconds.
    let found: Partial<ReturnType<typeof settingsFor>>;
    const asSettings = () => {
      found ??= settingsFor(spec, change, session.swarm) ?? {};
      return found;
    };
    // A setting shows Docker's flag, but not the keys of a file.
    const besideSet = form === createFlags ? '' : `${written}, or `;
    return {
      setting,
      text: `${action} (${written})`,
      get settings() {
        const { set } = asSettings();
        return set && { set, text: `${action} (${besideSet}${setFlags(set)})` };
      },
      service: { name, change: (given) => (asSettings().edit ?? change)(given) },
      ...(price !== undefined && { price }),
    };
  };
  const pinTo = (machine: string, place = 'one machine'): Candidate | false =>
    machine !== '' &&
    replicas === 1 &&
    pin === undefined &&
    offer(
      `pin ${name} to ${place}`,
      edits.addConstraints(`node.hostname==${machine}`),
      `keeps ${name} down while ${machine} is`,
    );
  const overlaps = 'runs both versions side by side';
  const isSlower = (rollout: Rollout): string => `makes its ${rollout}s slower`;
  const rollBack = (monitor: number | undefined): Candidate | false =>
    offer(
      `let ${name} roll back a version that fails`,
      edits.update({ failureAction: 'rollback', ...(monitor && { monitor }), maxFailureRatio: 0 }),
      monitor === undefined ? undefined : `makes each update wait ${timeText(monitor)} at its end`,
    );
  return {
    oneMoreReplica:
      replicas > 0 && offer(`give ${name} ${replicas + 1} replicas`, edits.replicas(replicas + 1)),
    onePerNode:
      replicas > 1 &&
      maxReplicas === 0 &&
      offer(
        `limit ${name} to one replica per node`,
        edits.replicasPerNode(1),
        'needs a node for each replica',
      ),
    /** @param label such as `node.labels.zone` */
    spread: (label: string) => replicas > 1 && offer(`spread ${name} by ${label}`, edits.spread(label)),
    leaveZone: (label: string) => {
      const zone = equalityOn(label);
      return zone !== undefined && offer(`let ${name} run elsewhere too`, edits.removeConstraints(zone));
    },
    morePerNode:
      maxReplicas > 0 &&
      offer(
        `allow ${maxReplicas + 1} replicas of ${name} per node`,
        edits.replicasPerNode(maxReplicas + 1),
        'lets one lost node take more of them',
      ),
    alwaysRestart: offer(
      `restart ${name} on any exit, without a maximum of attempts`,
      edits.restart({ condition: 'any', maxAttempts: 0 }),
      'also restarts a broken program for ever',
    ),
    restartDelay: (delay: number) =>
      delay < (task.restart?.delay ?? defaultRestartDelay) &&
      offer(`shorten the restart delay of ${name}`, edits.restart({ delay }), 'makes a crash loop faster'),
    startFirst: offer(`update ${name} start-first`, edits.update({ order: 'start-first' }), overlaps),
    against: (race: RaceName) =>
      editsAgainst(race, spec).map((edit) => offer(`keep ${name} out of the race ${race}`, edit)),
    stopFirst: offer(`update ${name} stop-first`, edits.stopFirst(), 'leaves each slot empty for a moment'),
    oneAtATime: offer(
      `update one task of ${name} at a time`,
      edits.update({ parallelism: 1 }),
      isSlower('update'),
    ),
    gentlerRollbacks: [
      offer(
        `roll back one task of ${name} at a time`,
        edits.rollback({ parallelism: 1 }),
        isSlower('rollback'),
      ),
      offer(`roll ${name} back start-first`, edits.rollback({ order: 'start-first' }), overlaps),
    ],
    rolloutDelay: (rollout: Rollout, delay: number) =>
      offer(
        rollout === 'update' ? `update ${name} without a delay` : `roll ${name} back without a delay`,
        edits[rollout]({ delay }),
      ),
    rollBack: [undefined, usualValues.monitor, usualValues.longMonitor].map(rollBack),
    moreMemory:
      task.limits.memoryBytes > 0 &&
      offer(`raise the memory limit of ${name}`, edits.memoryLimit(2 * task.limits.memoryBytes)),
    healthCheck:
      healthCheck === undefined &&
      test !== undefined &&
      offer(
        `give ${name} a health check`,
        addedHealthCheck(test),
        test === unknownTest ? `needs a command ${test} in the image that tests port ${port}` : undefined,
      ),
    longerStartPeriod:
      startPeriod > (healthCheck?.startPeriod ?? startPeriod) &&
      offer(
        `give ${name} more time to become healthy`,
        edits.healthCheck({ startPeriod }),
        'delays the end of a task that never starts',
      ),
    healthInterval: (interval: number) =>
      offer(`check the health of ${name} more often`, edits.healthCheck({ interval })),
    startInterval: (startInterval: number) =>
      offer(`check the health of ${name} more often while it starts`, edits.healthCheck({ startInterval })),
    stopGracePeriod: (grace: number) =>
      offer(
        `shorten the stop grace period of ${name}`,
        edits.stopGracePeriod(grace),
        `cuts off requests that take longer than ${timeText(grace)}`,
      ),
    monitor: (rollout: Rollout, monitor: number) =>
      offer(`shorten the monitor period of ${name}`, edits[rollout]({ monitor }), 'overlooks later failures'),
    /** Tolerates one failed task more. A ratio of 1 would never stop an update. */
    higherFailureRatio: ({ failedTasks, slots }: CountedFailure) =>
      failedTasks < slots &&
      offer(
        `raise the failure ratio of ${name}`,
        edits.update({ maxFailureRatio: Math.ceil((100 * failedTasks) / slots) / 100 }),
        `lets a bad release break ${count(failedTasks + 1, 'task')} before it is stopped`,
      ),
    ingress: offer(
      `publish the ports of ${name} through the routing mesh`,
      edits.ports((port) => ({ ...port, publishMode: 'ingress' })),
      'hides the addresses of clients',
    ),
    correction: (typo: Typo | undefined) =>
      typo?.meant !== undefined &&
      offer(`correct the constraint of ${name}`, edits.correctConstraint(typo.written, typo.meant)),
    pin: (machine: string) => pinTo(machine),
    /** A pin counts as a setting of its own, so that it can be combined with another change of the constraints. */
    pinToData: (machine: string) => {
      const change = pinTo(machine, 'the machine with its data');
      return change && { ...change, setting: 'pin' };
    },
    // A global service would no longer cover the managers.
    onManagers:
      replicas > 0 && offer(`keep ${name} on the managers`, edits.addConstraints('node.role==manager')),
    offManagers:
      replicas > 0 &&
      session.swarm.machines.some(({ role }) => role === 'worker') &&
      offer(`keep ${name} off the managers`, edits.addConstraints('node.role==worker')),
    unpin: pin !== undefined && offer(`let ${name} run on other machines`, edits.removeConstraints(pin)),
    // No command changes the mode of a service that exists.
    global:
      replicas > 0 &&
      form !== updateCommand &&
      offer(
        `run ${name} on every machine instead of ${count(replicas, 'replica')}`,
        edits.global(),
        'means removing the service first',
      ),
    registryLogin: (): Candidate => ({
      setting: 'registry login',
      text: `send the registry login with ${name} (${loginForm(spec, form, session)})`,
      service: { name, change: edits.registryLogin() },
      price: 'stores that login in the swarm',
    }),
    reserveMemory: (change: SpecEdit) =>
      offer(`reserve the memory that ${name} uses`, change, 'leaves a task pending when no machine has room'),
    lowerReservation: (lowered: Partial<Resources>) =>
      offer(
        `lower the reservation of ${name}`,
        edits.reservations(lowered),
        'overloads a machine if its tasks need more',
      ),
    volume: (target: string | undefined) =>
      target !== undefined &&
      offer(`keep the data of ${name} in a volume, which starts empty`, edits.volume(`${name}-data`, target)),
  };
}

/** The form in which the user has defined the service. */
function formOf(spec: ServiceSpec, { beginning, typedServices }: Session): typeof updateCommand {
  if (beginning.cluster.content?.services?.some(({ Name }) => Name === spec.name)) return updateCommand;
  if (lookupLabel(spec.labels, namespaceLabel) !== undefined) return fileKeys;
  return typedServices.has(spec.name) ? typedOptions : createFlags;
}

function loginForm({ name, task }: ServiceSpec, form: typeof updateCommand, { docker }: Session): string {
  if (form === typedOptions) return 'withRegistryAuth: true';
  const { image } = task.container;
  const flag = '--with-registry-auth';
  const command =
    form === createFlags
      ? flag
      : form === fileKeys
        ? `docker stack deploy ${flag}`
        : `docker service update ${flag} ${name}`;
  const isLoggedIn = [...docker.logins.values()].some((credentials) => credentials.has(registryOf(image)));
  return isLoggedIn ? command : `${loginCommand(image)}, then ${command}`;
}
