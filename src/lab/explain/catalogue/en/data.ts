// English messages about the data of services.

import { whereaboutsText } from '../../../observe/catalogue/en/data.ts';
import type { Whereabouts } from '../../../observe/data/incidents.ts';

export const data = {
  dataLine: (sentences: string) => `Data: ${sentences}`,
  startsWithoutData: (task: string, node: string, isPast: boolean) =>
    `${task} ${isPast ? 'started' : 'starts'} on ${node} without its data`,
  dataFate: (fate: Whereabouts['fate'], place: string, machine: string) =>
    whereaboutsText({ fate, place, machine }),
  backOnData: (task: string, node: string, isPast: boolean) =>
    isPast ? `${task} has its data again, on ${node}.` : `Then ${task} is back on its data, on ${node}.`,
  ranWithoutData: (task: string, node: string) => `Earlier, ${task} ran on ${node} without its data.`,
  dataIsGone: (task: string) => `The data of ${task} is gone`,
  twoWriters: (tasks: string, source: string, nodes: string, isPast: boolean) =>
    `${tasks} ${isPast ? 'wrote' : 'write'} to ${source} at once, on ${nodes}`,
  containersOf: (n: number, task: string) => `${n} containers of ${task}`,
  separateCopies: (service: string, source: string, nodes: string, beganEmpty: boolean) =>
    `The replicas of ${service} do not share their data: ${nodes} each have a separate ${source}${beganEmpty ? ', which began empty' : ''}.`,
  hasLostData: (isBack: boolean) => `it has run without its data${isBack ? ', and is back on it' : ''}`,
  hasTwoWriters: (source: string) => `${source} has had two writers at once`,
  serversOnOneDirectory: (source: string) =>
    `two database servers have used one data directory in ${source} at once, which can corrupt it`,
  secondServer: (rival: 'update' | 'replica' | 'other service') =>
    ({
      update: 'With start-first, the new task starts before the old one stops. Use stop-first.',
      replica: 'Its replicas mount the same files. Run one replica, or give each its own volume.',
      'other service': 'Two services mount the same files. Give each its own volume.',
    })[rival],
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
