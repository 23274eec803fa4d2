// English messages about a project: what is assumed and created for it, its roles, and its addresses.

import { count } from '../../../lab/base/wording.ts';
import { common } from '../../../lab/explain/catalogue/en/common.ts';
import { pathOnEachMachine } from '../../../lab/observe/simplifications/containers.ts';
import { jobSucceeds } from '../../../simulation/model/images/jobs.ts';
import { loading } from './en/loading.ts';

export const english = {
  ...loading,
  list: common.list,
  commaSeparated: common.commaSeparated,
  semicolonSeparated: common.semicolonSeparated,
  withDetail: common.withDetail,

  heapInUse: (names: string) => `the whole initial heap is in use in ${names}`,
  enoughMemory: (names: string) =>
    `every machine has enough memory for ${names} (to test that, set memory: in swarmlab.yml)`,
  checkPasses: (names: string) =>
    `a health check that needs the real image passes once the program responds: ${names}`,
  jobSucceeds,
  labelled: (machines: number, label: string) =>
    `${machines === 1 ? 'one machine has' : `${machines} machines have`} the label ${label}`,
  exactlyLabelled: (labelled: string, names: string) =>
    `exactly ${labelled}; with more, ${names} can start without the data`,
  standIn: (name: string, value: string) =>
    `${name} is not set, so ${value || 'an empty string'} stands in for it`,
  onlyForContainers: (names: string) => `not set, and read only by containers: ${names}`,
  sharedDriver: (driver: string) => `the volume driver ${driver} gives every machine the same files`,
  sharedPath: (path: string) => `every machine mounts the same file system at ${path}`,
  ownPath: pathOnEachMachine.text,
  pathOnFirstMachines: (path: string) => `${path} exists only on the machines where it is first mounted`,
  disposableFiles: (name: string, target: string) => `${name} can lose the files in ${target}`,
  mayStartEmpty: (name: string) => `${name} has no volume for its data, and is allowed to start empty`,
  ownCheck: (image: string) => `${image} has a HEALTHCHECK of its own`,
  proxyStandIn: (names: string) => `the proxy reaches ${names} by service name, and does not retry`,
  existingData: (volume: string, name: string, refused: string, missing: string, image: string) =>
    `${volume} already has the data of ${name}: ${refused ? `with ${refused}` : `without ${missing}`}, ${image} exits instead of creating it`,
  respondsWithin: (image: string, time: string, usual: string) =>
    `${image} responds within ${time}, after which its health check kills it${usual && `; it can need ${usual}, so consider a longer start_period`}`,
  startupTime: (time: string, images: string) => `responds after ${time}: ${images}`,
  unknownRoute: (addresses: string, proxy: string, reason: string) =>
    `the route of ${addresses} works behind ${proxy}, where it is unknown: ${reason}`,
  proxyCheckPasses: (name: string) =>
    `a task of ${name} passes the proxy's own health check while it listens`,
  proxyHealthCheck: (name: string) =>
    `the proxy's own health check of ${name} passes, and notices a lost task no sooner than its next poll`,
  needs: (name: string, needs: string) => `${name} needs ${needs}`,
  anyOf: (names: string) => `any of ${names}`,
  majorityOf: (names: string) => `a majority of ${names}`,
  optionally: (names: string) => `${names} only optionally`,
  nodes: (n: number, role: 'manager' | 'worker') => count(n, role),
  swarmSize: (nodes: string) => `the swarm has ${nodes}`,
  onlyOneMachine: () =>
    'the swarm is one machine, since every service is constrained to a manager (if not, set managers: in swarmlab.yml)',
  reservationsFit: (cpus: number, memory: number, keys: string) =>
    `every machine has ${count(cpus, 'CPU')} and ${memory} GiB of memory for the reservations (to test yours, set ${keys} in swarmlab.yml)`,
  timeFor: (time: string, image: string) => `${time} for ${image}`,
  startupTakes: (times: string) => `the startup takes ${times}`,
  stopsWithZero: (names: string) => `the stop signal leads to exit code 0 in ${names}`,
  pathOf: (target: string, name: string) => `${target} of ${name}`,
  filesAreData: (paths: string) => `the files must be kept in ${paths}`,
  localVolumes: (names: string) => `each machine has its own ${names}`,
  standIns: (names: string) => `stand-ins replace the unset variables ${names}`,

  namedMachines: (isOne: boolean, names: string) => `${isOne ? 'a machine' : 'machines'} named ${names}`,
  platformMachines: (platform: string) => `${platform} machines`,
  largeMachines: (cpus: number, memory: number) =>
    `machines with ${cpus} CPUs and ${memory} GiB, to fit the reservations`,
  machinesWith: (resources: string) => `machines with ${resources}`,
  plugins: (names: string) => `the plugins ${names}`,
  object: (kind: 'network' | 'secret' | 'config', name: string) => `the ${kind} ${name}`,

  roleInSettings: () => 'set in swarmlab.yml',
  jobMode: (mode: string) => `mode ${mode}`,
  hasSchedule: () => 'has a cron schedule',
  neverRestarted: () => 'is never restarted',
  commandEnds: () => 'its command ends, and is restarted only if it fails',
  namedLikeJob: () => 'by its name, and is restarted only if it fails',
  scheduledByDelay: () => 'is scheduled by its restart delay',
  imageOf: (kind: string) => `${kind} image`,
  clusterOf: (type: string, members: number) => `${type} of ${members}`,
  keepsDataIn: (target: string) => `keeps data in ${target || 'its container'}`,
  writesTo: (target: string) => `writes to ${target}`,
  noDataMount: () => 'no mount for data',

  addressColumn: (name: 'address' | 'deploy' | 'data'): string => name,
  oneMachineLost: () => 'any 1 machine lost',
  dataKept: () => 'kept',
  dataUnknown: () => 'unknown',
  dataLost: (names: string) => `lost (${names})`,
  notTested: () => 'not tested',
  outage: (time: number, isDeploy: boolean) =>
    time === 0 ? 'no outage' : `${isDeploy ? 'fails for' : 'back within'} ${time} s`,
  estimatedOutage: (time: number, isDeploy: boolean) =>
    `${isDeploy ? 'fails for' : 'back in'} about ${time} s`,
  fileServer: (server: string, names: string) =>
    `the file server ${server} is a single point of failure for ${names}`,
  sharedPaths: (paths: string) => `not covered: a machine that serves ${paths} is a single point of failure`,
  onOtherMachines: (outage: string) => `${outage} on other machines`,
  taskOutage: (time: number) =>
    `${time === 0 ? 'a task always runs' : `a task runs within ${time} s`}; no requests sent`,
  unknownBehind: (proxy: string) => `unknown behind ${proxy}`,
  failsAtLeast: (time: number) => `fails for ${time} s or more`,
  deployStuck: (time: number) => `never ends${time === 0 ? '' : `, and fails for ${time} s`}`,
  swarmTimes: () => "times are Swarm's; programs with open connections can take longer",
  brokenAt: (hops: string) => `fails without a fault (${hops})`,
  downWith: (machines: string, hop: string) => `${machines && `with ${machines} `}(${hop})`,
  downWithMachineOf: (hop: string, label: string) =>
    label ? `with the ${label} machine (${hop})` : `with the machine of ${hop}`,
  onCondition: (answer: string, condition: string) => `${answer}, if ${condition}`,
  noMainFileIn: (folder: string) => `${folder} has no traefik.yml`,
  downAt: (parts: readonly string[]) => `down ${parts.join(' or ')}`,
  assumedProxy: (image: string, networks: string) =>
    `your proxy is assumed to be ${image} on ${networks}, and is not tested`,
  otherwise: (failure: string, answer: string) => `${failure}; otherwise ${answer}`,
};

export type Catalogue = typeof english;
