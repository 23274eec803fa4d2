// What each kind of problem means, and its usual remedy. Code scanning shows them beside a result.

import type { FindingName } from '../../project/load/finding-names.ts';

export type Rule = FindingName | 'not-checked' | 'not-tested' | 'unused-acceptance';

export const ruleTexts: Readonly<Record<Rule, readonly [summary: string, remedy: string]>> = {
  'invalid-file': ['Docker rejects the files of a stack', 'Correct the line that the message names'],
  'never-comes-up': [
    'The service does not run even without a failure',
    'Correct what the message names: the placement, the reservations, the start period of the health check, or a missing variable',
  ],
  'out-of-memory': [
    'The kernel kills a container, at its memory limit or on a full machine',
    'Raise the limit, or reserve the memory that each service uses',
  ],
  'network-full': [
    'A network has no address left for new tasks',
    'Give the network a larger subnet, or divide the services among several networks',
  ],
  'no-shared-network': [
    'A service shares no network with a service that it needs',
    'Attach both services to one network',
  ],
  'ambiguous-name': [
    'Services of several stacks answer to the name that a service connects to',
    'Connect to the full name, STACK_SERVICE',
  ],
  'needs-manager': [
    'A program that needs the API of a manager can run on a worker',
    'Add the constraint node.role == manager',
  ],
  'proxy-ignores-labels': [
    'The proxy does not read the labels of a service',
    'Put them under deploy, and name the port',
  ],
  'proxy-cannot-reach': [
    'The proxy is not on the network of a service',
    'Attach the service to a network of the proxy, and name that in its labels',
  ],
  'proxy-wrong-network': [
    'The proxy may pick a network that it is not on',
    'Give the full name of the shared network in the labels of the service',
  ],
  'address-fails': ['An address fails even without a fault', 'Correct the hop that the message names'],
  'stale-addresses': [
    'The proxy sends requests to stopped tasks during an update',
    'Let the proxy use the virtual IP of the service',
  ],
  'data-not-in-volume': [
    'Data is written outside the volume, or under a different name each time',
    'Back up the data, mount a volume at the data directory, and pin the service to the machine that has it',
  ],
  'two-writers': [
    'Two containers write to the same files',
    'Run one container for each data directory, and update it with order: stop-first',
  ],
  'volume-split': [
    'Services that mount one local volume run on different machines',
    'Use shared storage, or pin all of them to one machine',
  ],
  'data-swapped': [
    'Replicas take their identity from their slot, but their data stays on the machine',
    'Run each replica as its own service, pinned to the machine that has its files',
  ],
  'data-left-behind': [
    'Data stays on a machine when its service moves',
    'Pin the service to the machine that has its data, or use shared storage',
  ],
  'replicas-diverge': [
    'Servers that do not replicate their data answer under one name',
    'Run one replica, or set up replication',
  ],
  'promise-broken': [
    'One of your properties is violated',
    'Replay the finding with --show, to see how it comes about',
  ],
  'members-apart': [
    'Members of a cluster do not find each other',
    'Disable the health check, or let it pass before the other members are found',
  ],
  'no-majority': ['The loss of one machine costs the managers their quorum', 'Run three or five managers'],
  'never-back': [
    'The service does not run again after a failure, although a machine is available',
    'Let the restart policy restart it without a limit on attempts',
  ],
  'machine-tied': [
    'A constraint or a bind mount ties the service to one machine',
    'Deliver settings as configs, keep data on shared storage or pin the service to it, and remove needless constraints',
  ],
  'no-room': [
    'The replicas fit only while all machines are up',
    'Add a machine, or lower the reservations or placement limits',
  ],
  'update-stuck': [
    'An update to a good image does not complete',
    'Make room for one more task, or set order: stop-first',
  ],
  'bad-image-spreads': [
    'A bad image takes the service down',
    'Add a health check, update one replica at a time, and set failure_action: rollback',
  ],
  'update-loses': [
    'An update loses requests, or the quorum of a cluster',
    'Add a health check, and update one replica at a time or with order: start-first',
  ],
  'loss-silences': [
    'Requests fail for too long after a machine is lost',
    'Shorten the delay of the restart policy',
  ],
  'not-checked': [
    'The stack could not be checked, for example because docker rejects it',
    'Correct the line that the message names',
  ],
  'not-tested': [
    'A trial could not be run or finished',
    'The report gives the reason. To let the check pass without it, accept the finding not-tested in swarmlab.yml',
  ],
  'unused-acceptance': [
    'An entry under accept: in swarmlab.yml matches nothing',
    'Remove it, unless another stack in the folder needs it',
  ],
};
