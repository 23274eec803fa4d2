// English messages for the forecast.

import type { UpdateState } from '../../../../simulation/model/state.ts';

const updateVerbs: Readonly<Record<UpdateState, string>> = {
  updating: 'starts updating',
  paused: 'pauses the update of',
  completed: 'completes the update of',
  rollback_started: 'starts the rollback of',
  rollback_paused: 'pauses the rollback of',
  rollback_completed: 'completes the rollback of',
};

export const future = {
  minutes: (n: number) => `${n} minutes`,
  nothingWithin: (span: string) => `Nothing changes in the next ${span}.`,
  inTime: (delay: string, clause: string) => `In ${delay}, ${clause}.`,
  afterTime: (span: string, clause: string) => `After ${span}, ${clause}.`,
  stillLooping: (service: string, looping: number, wanted: number) =>
    `${service} still restarts ${looping} of ${wanted} tasks again and again`,
  keepsChanging: () => 'More changes follow.',
  willStartEngine: (host: string) => `the engine of ${host} starts`,
  willLead: (host: string) => `${host} becomes the leader`,
  willStepDown: (host: string) => `${host} steps down as the leader`,
  willMarkNode: (node: string, state: string) => `the dispatcher marks ${node} ${state}`,
  willFindNoNode: (task: string) => `the scheduler finds no node for ${task}`,
  willRun: (name: string, host: string) => `${name} runs on ${host}`,
  willNotStart: (task: string, host: string) => `${task} fails to start on ${host}`,
  willExit: (name: string, host: string, code: number) => `${name} exits on ${host} with code ${code}`,
  willUpdate: (service: string, state: UpdateState) => `the updater ${updateVerbs[state]} ${service}`,
  willListen: (task: string, host: string) => `the program of ${task} listens on ${host}`,
  willHang: (task: string, host: string) => `the program of ${task} hangs on ${host}`,
};
