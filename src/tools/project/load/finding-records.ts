// Describes each kind of finding: a problem that `swarmlab check` reports. That command tests a stack in trials, each
// of which simulates one failure or operation. Reports, SARIF and `accept:` in `swarmlab.yml` use these records.

export interface FindingRecord {
  /** What the finding means, without a full stop. Code scanning shows it beside a result, together with `remedy`. */
  readonly summary: string;
  readonly remedy: string;
  /**
   * Decides what the tables show, and which property a replay states. `endangered data` is still there, but may be
   * corrupt or incomplete. `missing replicas` includes an update that does not end. With `lost requests`, the service
   * runs again, but too late. Default: none of these.
   */
  readonly symptom?: 'lost data' | 'endangered data' | 'missing replicas' | 'lost requests';
  /**
   * Decides which findings are reported as one. `local files`: all findings about one mount, whatever their names,
   * because one change such as shared storage removes them all. `shared`: all findings with the same reason, such as
   * one full network. `varies`: findings with the same name and the same reason, because the name alone does not
   * identify the cause. Default: findings about the same key in the stack file.
   */
  readonly cause?: 'local files' | 'shared' | 'varies';
  /** Set if the finding can prevent trials. Those trials then run again with the finding's cause repaired. */
  readonly blocksTrials?: true;
}

/** Worst first. Each name identifies one cause. Users write them under `accept:`, so they must not change. */
const records = {
  'invalid-file': {
    summary: 'Docker rejects the files of a stack',
    remedy: 'Correct the line that the message names',
    cause: 'varies',
  },
  'never-comes-up': {
    summary: 'The service does not run even without a failure',
    remedy:
      'Correct what the message names: the placement, the reservations, the start period of the health check, or a missing variable',
    cause: 'varies',
    blocksTrials: true,
  },
  'network-full': {
    summary: 'A network has no address left for new tasks',
    remedy: 'Give the network a larger subnet, or divide the services among several networks',
    symptom: 'missing replicas',
    cause: 'shared',
    blocksTrials: true,
  },
  'no-shared-network': {
    summary: 'A service shares no network with a service that it needs',
    remedy: 'Attach both services to one network',
  },
  'container-name': {
    summary: 'A service connects to a container_name, which Swarm ignores',
    remedy: 'Connect to the name of the service, or give that an alias on the network',
  },
  'ambiguous-name': {
    summary: 'Services of several stacks answer to the name that a service connects to',
    remedy: 'Connect to the full name, STACK_SERVICE',
    cause: 'shared',
  },
  'needs-manager': {
    summary: 'A program that needs the API of a manager can run on a worker',
    remedy: 'Add the constraint node.role == manager',
  },
  'proxy-ignores-labels': {
    summary: 'The proxy does not read the labels of a service',
    remedy: 'Put them under deploy, and name the port',
  },
  'proxy-cannot-reach': {
    summary: 'The proxy is not on the network of a service',
    remedy: 'Attach the service to a network of the proxy, and name that in its labels',
  },
  'proxy-wrong-network': {
    summary: 'The proxy may pick a network that it is not on',
    remedy: 'Give the full name of the shared network in the labels of the service',
  },
  'address-fails': {
    summary: 'An address fails even without a fault',
    remedy: 'Correct the hop that the message names',
    cause: 'varies',
  },
  'data-not-in-volume': {
    summary: 'Data is written outside the volume, or under a different name each time',
    remedy:
      'Back up the data, mount a volume at the data directory, and pin the service to the machine that has it',
    symptom: 'lost data',
  },
  'two-writers': {
    summary: 'Two containers write to the same files',
    remedy: 'Run one container for each data directory, and update it with order: stop-first',
    symptom: 'endangered data',
  },
  'volume-split': {
    summary: 'Services that mount one local volume run on different machines',
    remedy: 'Use shared storage, or pin all of them to one machine',
    symptom: 'endangered data',
    cause: 'local files',
  },
  'data-swapped': {
    summary: 'Replicas take their identity from their slot, but their data stays on the machine',
    remedy: 'Run each replica as its own service, pinned to the machine that has its files',
    symptom: 'lost data',
    cause: 'local files',
  },
  'data-left-behind': {
    summary: 'Data stays on a machine when its service moves',
    remedy: 'Pin the service to the machine that has its data, or use shared storage',
    symptom: 'lost data',
    cause: 'local files',
  },
  'replicas-diverge': {
    summary: 'Servers that do not replicate their data answer under one name',
    remedy: 'Run one replica, or set up replication',
    symptom: 'endangered data',
  },
  'out-of-memory': {
    summary: 'The kernel kills a container, at its memory limit or on a full machine',
    remedy: 'Raise the limit, or reserve the memory that each service uses',
    symptom: 'missing replicas',
  },
  'promise-broken': {
    summary: 'One of your properties is violated',
    remedy: 'Replay the finding with --show, to see how it comes about',
    cause: 'varies',
  },
  'members-apart': {
    summary: 'Members of a cluster do not find each other',
    remedy: 'Disable the health check, or let it pass before the other members are found',
  },
  'no-majority': {
    summary: 'The loss of one machine costs the managers their quorum',
    remedy: 'Run three or five managers',
    blocksTrials: true,
  },
  'never-back': {
    summary: 'The service does not run again after a failure, although a machine is available',
    remedy: 'Let the restart policy restart it without a limit on attempts',
    symptom: 'missing replicas',
    blocksTrials: true,
  },
  'machine-tied': {
    summary: 'A constraint or a bind mount ties the service to one machine',
    remedy:
      'Deliver settings as configs, keep data on shared storage or pin the service to it, and remove needless constraints',
    symptom: 'missing replicas',
    cause: 'local files',
  },
  'no-room': {
    summary: 'The replicas fit only while all machines are up',
    remedy: 'Add a machine, or lower the reservations or placement limits',
    symptom: 'missing replicas',
  },
  'update-stuck': {
    summary: 'An update to a good image does not complete',
    remedy: 'Make room for one more task, or set order: stop-first',
    symptom: 'missing replicas',
    blocksTrials: true,
  },
  'bad-image-spreads': {
    summary: 'A bad image takes the service down',
    remedy: 'Add a health check, update one replica at a time, and set failure_action: rollback',
    symptom: 'lost requests',
  },
  'update-loses': {
    summary: 'An update loses requests, or the quorum of a cluster',
    remedy: 'Add a health check, and update one replica at a time or with order: start-first',
    symptom: 'lost requests',
  },
  'stale-addresses': {
    summary: 'The proxy sends requests to stopped tasks during an update',
    remedy: 'Let the proxy use the virtual IP of the service',
    symptom: 'lost requests',
    cause: 'shared',
  },
  'loss-silences': {
    summary: 'Requests fail for too long after a machine is lost',
    remedy: 'Shorten the delay of the restart policy',
    symptom: 'lost requests',
  },
} satisfies Record<string, FindingRecord>;

export type FindingName = keyof typeof records;

export const findingRecords: Readonly<Record<FindingName, FindingRecord>> = records;

export const findingNames = Object.keys(records).filter((name): name is FindingName => name in records);

export function hasSymptom(findings: readonly FindingName[], symptom: FindingRecord['symptom']): boolean {
  return findings.some((name) => findingRecords[name].symptom === symptom);
}

/** An error follows from the file and swarm's rules. A warning also rests on a guess. */
export type Severity = 'error' | 'warning';
