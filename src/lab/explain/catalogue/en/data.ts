// English messages about the data of services.

import type { DataFate } from '../../../observe/data/disks.ts';

export const data = {
  dataLine: (sentences: string) => `Data: ${sentences}`,
  startsWithoutData: (task: string, node: string, isPast: boolean) =>
    `${task} ${isPast ? 'started' : 'starts'} on ${node} without its data`,
  dataFate: (fate: DataFate, place: string, node: string) =>
    ({
      kept: `the data in ${place} stays on ${node}`,
      'ends with its container': `the data in ${place} ended with its container on ${node}`,
      'volume removed': `the volume ${place} was removed from ${node}`,
      'disk erased': `the disk of ${node} was erased, and ${place} with it`,
      emptied: `${place} was emptied on ${node}`,
      'lost in a crash': `${node} crashed before files of ${place} had reached its disk`,
    })[fate],
  dataUnderHostname: (node: string) =>
    `the data on ${node} is stored under the hostname of the old container, and each container gets a new hostname`,
  backOnData: (task: string, node: string, isPast: boolean) =>
    `${isPast ? 'Now' : 'Then'} ${task} is back on its data, on ${node}.`,
  dataIsGone: (task: string) => `The data of ${task} is gone`,
  twoWriters: (tasks: string, source: string, nodes: string, isPast: boolean) =>
    `${tasks} ${isPast ? 'wrote' : 'write'} to ${source} at once, on ${nodes}`,
  containersOf: (n: number, task: string) => `${n} containers of ${task}`,
  separateCopies: (service: string, source: string, nodes: string, beganEmpty: boolean) =>
    `The replicas of ${service} do not share their data: ${nodes} each have a separate ${source}${beganEmpty ? ', which began empty' : ''}.`,
  hasLostData: (isBack: boolean) => `it has run without its data${isBack ? ', and is back on it' : ''}`,
  hasTwoWriters: (source: string) => `${source} has had two writers at once`,
  hasSeparateCopies: (source: string) => `each machine has a separate ${source}`,
  hasGoneData: () => 'some of its data is gone',
  moreIncidents: (n: number) => `There ${n === 1 ? 'is 1 more such case' : `are ${n} more such cases`}.`,
  startsTaskWithoutData: (node: string, task: string, fate: string) =>
    `The agent of ${node} starts ${task} without its data: ${fate}.`,
  startsTaskOnData: (node: string, task: string) => `The agent of ${node} starts ${task} on its data again.`,
  volumeIsGone: (name: string, fate: string) => `No machine has ${name}: ${fate}.`,
  volumeOnStoppedMachine: (machine: string, name: string) =>
    `${machine} is down, and has ${name} on its disk.`,
};
