// English messages for findings about data and host paths.

import { seconds } from '../../report/format.ts';

export const data = {
  losesData: (name: string) => `${name} loses its data`,
  newHostname: (kind: string) =>
    `${kind} stores its data under its hostname, and without a fixed hostname each container gets a new one`,
  dataDirectory: () => 'its data directory',
  notMounted: (path: string, isPart: boolean) =>
    `no named volume or host directory is mounted at ${path}, so each new container ${isPart ? 'lacks that part of its data' : 'starts empty'}`,
  strayMount: (why: string, volume: string, target: string) =>
    `${why}; ${volume} is at ${target}, which the server does not use in this version and with these settings`,
  volumeInMemory: (path: string) =>
    `the volume at ${path} is a tmpfs, which is emptied when its container ends`,
  hiddenMount: (path: string, volume: string, target: string) =>
    `each container gets its own anonymous volume at ${path}, which hides ${volume} at ${target}`,
  mountedBelow: (path: string, volume: string, target: string) =>
    `this version keeps its data in ${path}, and ${volume} is mounted below that, at ${target}`,
  lostEitherWay: (why: string) =>
    `${why}. If its data is in another mount, it stays behind on the old machine`,
  seeDifferentFiles: (name: string, other: string, volume: string) =>
    `${name} and ${other} see different files in ${volume}`,
  replicasSeeDifferentFiles: (name: string, volume: string) =>
    `the replicas of ${name} see different files in ${volume}`,
  separateStorage: (isBind: boolean) =>
    `a ${isBind ? 'host directory' : 'local volume'} exists separately on each machine`,
  sharersApart: (
    why: string,
    name: string,
    isJob: boolean,
    hosts: string,
    other: string,
    otherHosts: string,
  ) => `${why}: ${name} ${isJob ? 'can run' : 'runs'} on ${hosts}, and ${other} on ${otherHosts}`,
  replicasApart: (why: string, hosts: string) => `${why}, and they run on ${hosts}`,
  startsWithoutData: (name: string) => `${name} starts without its data`,
  staysBehind: (isBind: boolean, volume: string, from: string, name: string, to: string) =>
    `the ${isBind ? 'directory' : 'volume'} ${volume} stays on ${from}, and ${name} starts on ${to} with an empty one`,
  wouldShareFiles: (why: string) =>
    `${why}. On a single machine or on shared storage, two containers would write to the same files instead`,
  twoContainersWrite: (name: string, volume: string) =>
    `two containers of ${name} write to ${volume} at once`,
  containersOverlap: (startsFirst: boolean, time: number, isEmbedded: boolean) =>
    `${startsFirst ? 'start-first' : 'swarm'} runs the new container beside the old one for ${seconds(time)}, and both use the same ${isEmbedded ? 'database file' : 'files'}`,
  replicasShareFiles: (hosts: string) =>
    `its replicas on ${hosts} use the same files, and the program needs exclusive access`,
  twoServicesWrite: (name: string, other: string, volume: string) =>
    `${name} and ${other} write to ${volume} at once`,
  bothShareFiles: () => 'both use the same files, and the program needs exclusive access',
  dataDiverges: (name: string) => `each connection to ${name} may see different data`,
  noReplication: (isGlobal: boolean, replicas: number) =>
    `${isGlobal ? 'it runs on every machine' : `it has ${replicas} replicas`}, nothing sets up replication, and swarm spreads the connections over all of them`,
  dataSwapped: (name: string, isEmpty: boolean) =>
    `a replica of ${name} can start ${isEmpty ? 'without its data' : 'on the data of another'}`,
  identityFromSlot: (identity: string, volume: string) =>
    `${identity} comes from the slot, but ${volume} stays on the machine, and swarm puts a slot on any machine`,
  cannotMove: (name: string) => `${name} cannot start on another machine`,
  copiesDiffer: (path: string, name: string) =>
    `with a copy of ${path} on each machine, the replicas of ${name} see different files`,
  fileNotCopied: (path: string) =>
    `other machines reject it without the file ${path}; swarm copies configs and secrets to every machine, but not bind mounts`,
  pathMissing: (path: string, name: string) =>
    `${path} is a directory or file on the host, and every machine without it rejects ${name}`,
  pathNotCopied: (name: string, machines: number, path: string) =>
    `${name} runs on ${machines} machines, but swarm does not copy ${path} to them, and every machine without it rejects ${name}`,
};
