// Valid arguments for each public function, from which wrong-calls.ts derives invalid ones.

/** A parameter that takes values of several types. The first is used while another argument is wrong. */
export class Either {
  readonly values: readonly unknown[];

  constructor(values: readonly unknown[]) {
    this.values = values;
  }
}

const either = (...values: readonly unknown[]) => new Either(values);
const optional = (...values: readonly unknown[]) => either(...values, undefined);

/** One value of each type. No function takes such a list or such an object. */
export const strangers = [undefined, null, 42, 'not so', true, () => true, [null], { bogus: null }] as const;

const ownSettings = strangers[7];
const anything = either(...strangers);
const [host, service, limit, settings] = ['worker1', 'web', optional('1m'), optional({})];
export const cluster = { managers: 1, workers: 1 };
const scenario = { title: 'Idle', cluster, script: () => {} };
const property = { name: 'true', when: 'always', holds: () => true };
const target = either(scenario, 'web.sh', () => {});

export type Signatures = Readonly<Record<string, readonly unknown[]>>;

const each = (names: string, args: readonly unknown[]): Signatures =>
  Object.fromEntries(names.split(' ').map((name) => [name, args]));

/** The methods that the lab object shares with `lab.at(machine)`. */
export const commands: Signatures = {
  docker: [either('node ls', ['node', 'ls']), settings],
  'service.create': ['api', { image: 'nginx' }],
  'service.update': [service, { image: 'nginx:2' }],
  'service.scale': [service, 2],
  'service.logs': [service, settings],
  ...each('service.rollback service.remove service.ps', [service]),
  'stack.deploy': ['shop', either('shop.yml', ['shop.yml']), settings],
  'network.create': ['back', settings],
  ...each('config.create secret.create', ['key', 'content']),
  'clusterVolume.create': ['rows', { driver: 'csi' }],
  'clusterVolume.update': ['rows', 'drain'],
  ...each('clusterVolume.remove node.remove', [host, settings]),
  ...each('stack.remove network.remove config.remove secret.remove', ['old']),
  'node.update': [host, { availability: 'drain' }],
  ...each('node.promote node.demote', [host]),
  ...each('swarm.init swarm.leave', [settings]),
  'swarm.join': ['manager1', 'token'],
  ...each('swarm.joinToken swarm.rotateToken', ['worker']),
  'swarm.setAutolock': [true],
  'swarm.unlock': ['key'],
  'swarm.setDispatcherHeartbeat': ['10s'],
  'swarm.setTaskHistoryLimit': [3],
  ...each('service.ls network.ls config.ls secret.ls clusterVolume.ls node.ls swarm.unlockKey', []),
};

export const operator: Signatures = { ...commands, kill: ['web.1'] };

export const lab: Signatures = {
  ...commands,
  ...each('leader raftState configs secrets managers nodes messages status plan save story', []),
  ...each('atLeader slowJoins repair finish discard faults.begin faults.outlast', []),
  ...each('at term containers removeMachine', [host]),
  ...each('crash restart pause resume wipe isolate reboot daemonRestart', [host]),
  ...each('lead timeout', ['manager2']),
  ...each('tasks alive running updateStatus inspect', [service]),
  ...each('configContent fork loadWorld endProperty', ['name']),
  log: ['manager1', optional(5)],
  container: ['web.1'],
  volume: [host, 'rows'],
  resolve: [service, { from: 'web.1' }],
  converged: [optional(service)],
  wait: ['1s'],
  until: [either('has quorum', () => true), optional('1m', () => true)],
  ...each('untilLeader untilStableLeader step', [limit]),
  untilConverged: [optional(service), limit],
  untilNode: [host, 'ready', limit],
  untilUpdate: [service, 'completed', limit],
  boot: ['10s', host],
  leaveVxlan: [host, 'ingress'],
  ...each('partition cut', [[host], ['manager1']]),
  heal: [optional([host]), optional(['manager1'], null)],
  link: [[host], ['manager1'], { latency: '1s' }],
  changeAddress: [host, '192.0.2.99'],
  slowDisk: [host, '1s'],
  race: ['slow-joins', 'always'],
  tearWrite: ['manager1', limit],
  ...each('closePort openPort', [host, either('4789/udp', 4789)]),
  clock: [host, { percent: 90 }],
  kill: [service, host],
  registry: ['down'],
  ...each('drop delay', ['manager1', 'manager2', settings]),
  raft: [[{ name: 'a', log: [1] }], settings],
  on: ['task', () => {}],
  next: [optional('task'), limit],
  expect: ['it holds', true],
  expectNot: ['has quorum'],
  expectEqual: ['one', anything, anything],
  property: [either('has quorum', property)],
  measure: [either('has quorum', () => true)],
  record: ['deploy', 5],
  invariant: ['true', () => true],
  rejection: [() => {}],
  image: ['nginx', optional({ pull: '1s' }), settings],
  program: [service, {}],
  traffic: [{ to: 'worker1:80' }],
  request: ['worker1:80', settings],
  loadBalancer: ['lb', { backends: ['worker1:80'] }],
  addMachine: ['worker9', settings],
  random: [anything, 5],
  variable: ['PAUSE', '30'],
  whyNot: [host, optional(service)],
  explain: [optional(service)],
  // `lines.forEach(lab.say, lab)` passes an index.
  say: [anything, optional({}, 0)],
  clone: [settings],
};

export const raftHarness: Signatures = {
  ...each('campaign heartbeat crash restart log term commit leads', ['a']),
  ...each('deliver exchange drop', ['a', 'b']),
  deliverAll: [],
};

export const volume: Signatures = { write: ['key', 'value'], read: ['key'] };

export const predicate = (plans: object): Signatures =>
  // The parameters of fast-check differ between its versions, so unknown keys pass.
  each('assert assertEveryRequest', [plans, optional({}, strangers.at(-1))]);

export const server: Signatures = {
  ...each('host address', [optional(host)]),
  run: ['docker node ls', settings],
  sleep: [either('1s', 1_000)],
  reset: [optional('{}')],
  ...each('now save close caveats', []),
};

/** By entry point. */
export const exported: Readonly<Record<string, Signatures>> = {
  swarmlab: {
    createLab: [optional(cluster)],
    explanationText: [{}],
    readRealSwarm: ['[]'],
    runScenario: [scenario, settings],
  },
  'swarmlab/testing': {
    createLab: [optional(cluster)],
    assertScenario: [target, settings],
    tolerance: [either(...target.values, [scenario]), settings],
    toleranceText: [{ files: [] }, optional({})],
    ...each('clusters plans', [settings]),
    faults: [cluster, settings],
    planOf: [either(cluster, ownSettings), either(1, '1'), ['docker node ls']],
    services: [service],
    holds: [either('has quorum', property)],
    swarmCommands: [{ cluster }],
    modelOf: [{}],
  },
  'swarmlab/server': { startSwarm: [settings] },
};
