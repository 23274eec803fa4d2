// English messages for what a finding rests on.

export const guesses = {
  usesWholeHeap: (name: string) => `${name} uses its whole initial heap`,
  respondsAfter: (image: string, time: string) => `${image} responds after ${time}`,
  noOwnCheck: () => 'the image has no HEALTHCHECK of its own',
  releaseCanFail: (image: string) => `a release of ${image} can fail to start`,
  exitsWithZero: () => 'the program exits with 0 at its stop signal, as most servers do',
  exitsWithout: (store: string) => `it exits at startup while ${store} is unavailable`,
  filesMatter: (target: string) => `the files in ${target} must be kept`,
  dataMatters: () => 'its data must be kept, and is not stored elsewhere',
  isDatabase: () => 'this image runs a database whose data must be kept',
  fileLeavesData: (file: string, path: string) =>
    `the settings file ${file}, which is not read, leaves the data in ${path}`,
  leavesData: (file: string, path: string) => `its ${file} leaves the data in ${path}`,
  readEachOther: () => "they read each other's files",
  oneProcess: (target: string) => `only one process at a time may use the files in ${target}`,
  nothingReplicates: () => 'neither its image nor a file that is not read sets up replication',
  oneIdentity: (target: string) => `the files in ${target} belong to one identity`,
  formsNoCluster: () => 'the image does not form a cluster by itself',
  onSharedStorage: (name: string, isShared: boolean) =>
    `${name} ${isShared ? 'is' : 'is not'} on a shared file system`,
  onlyWhereItRan: (path: string, hosts: string, name: string) =>
    `${path} exists only on ${hosts}, where ${name} first ran`,
  onlyWhereCreated: (path: string) => `${path} exists only on the machine where you created it`,
  severalLabelled: (label: string) => `several machines have the label ${label}`,
  severalManagers: () => 'the swarm has several managers',
  wouldHang: (guess: string, names: string) =>
    `${guess} (with one, the start-first update of ${names} would hang)`,
  hasWorkers: () => 'the swarm has workers',
  ingressNoLarger: () => 'your ingress network is no larger',
  machinesNoLarger: () => 'your machines are no larger than the simulated ones',
  noMoreLabelled: (label: string) => `no more machines have the label ${label}`,
  noMoreNodes: (n: number, role: 'managers' | 'workers') => `the swarm has no more than ${n} ${role}`,
  noQuotas: () => 'the file systems of the machines have no project quotas',
  connectsByName: (name: string, other: string) => `${name} connects to ${other} by that name`,
  healthyAfterLookup: () => 'a replica is healthy only after it has resolved that name',
  needsNoMachine: (name: string) => `${name} needs neither the address nor the hardware of that machine`,
  noNewerTraefik: () => 'no newer Traefik has that label',
  labelsMeantFor: (proxy: string) => `its labels are meant for ${proxy}`,
  usesSwarmNetwork: (proxy: string) => `${proxy} sends its requests over a network of the swarm`,
  stopsServing: (name: string) => `${name} accepts no request after its stop signal`,
  wholeRoute: () => 'the project shows the whole route',
};
