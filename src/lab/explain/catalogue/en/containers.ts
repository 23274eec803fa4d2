// English messages for standalone containers, and for containers that refuse connections.

import type { RefusalReason } from '../../../../simulation/agent/network/serve.ts';

const reasons: Readonly<Record<RefusalReason, string>> = {
  loopback: 'listens on 127.0.0.1 only',
  starting: 'was not listening yet',
  dependency: 'was not listening yet',
  port: 'does not listen on that port',
  'no-server': 'does not listen on any port',
  stopped: 'was stopping or did not run',
};

export const containers = {
  containerRuns: (name: string, host: string) => `${name} runs on ${host}`,
  containerUnhealthy: () => 'it is unhealthy, which restarts only the containers of tasks',
  containerWasRestarted: (times: string) => `its restart policy has restarted it ${times}`,
  containerPaused: (name: string, host: string) => `${name} is paused on ${host}.`,
  containerStarting: (name: string, host: string) => `${name} is being started on ${host}.`,
  containerRestarting: (name: string, code: number, policy: string) =>
    `${name} has exited with code ${code}, and its restart policy ${policy} starts it again soon.`,
  containerNotAttached: (name: string) =>
    `${name} does not run: the managers did not attach it to its network in time.`,
  containerStartFailed: (name: string, host: string) => `${name} could not be started on ${host}`,
  containerNeverStarted: (name: string, host: string) =>
    `${name} was created on ${host}, and has not been started.`,
  containerExited: (name: string, host: string, code: number) =>
    `${name} has exited with code ${code} on ${host}.`,
  containerRemoved: (name: string, host: string, isAutomatic: boolean) =>
    `${name} was removed from ${host}${isAutomatic ? ' when it ended, because of --rm' : ''}.`,
  containerOnUnavailableNode: (name: string, host: string, outage: string) =>
    `${name} does not run: ${host} ${outage}.`,
  startContainer: () => 'Start the container',
  ruleContainerRestart: () =>
    'Only its own daemon restarts a standalone container, and only as its restart policy says. A stop by the user suspends the policy, and a failed start is not repeated.',
  daemonRuns: (host: string, name: string) => `The daemon of ${host} runs ${name}.`,
  daemonRestarts: (host: string, name: string) => `The daemon of ${host} starts ${name} again.`,
  daemonCannotStart: (host: string, name: string, error: string) =>
    `The daemon of ${host} cannot start ${name}: ${error}.`,
  containerExits: (name: string) => `${name} exits.`,
  containerConnects: (name: string, program: string, target: string, port: number) =>
    `${name} connects to ${target}:${port} with ${program}.`,
  notListening: (name: string, reason: RefusalReason) => `${name} ${reasons[reason]}`,
  ruleRunningIsNotListening: () =>
    'Docker counts a container as running whether or not its program listens. Only a health check can tell.',
  imageListensOnLoopback: (name: string, image: string) =>
    `${name} runs image ${image}, which listens on the loopback address only.`,
  imageListensLate: (name: string, image: string, after: string) =>
    `${name} runs image ${image}, which listens only after ${after}.`,
  imageWaitsForDependency: (name: string, image: string) =>
    `${name} runs image ${image}, which waits for a dependency before it listens.`,
  refusesConnections: (service: string) => `${service} refuses connections`,
  notInOwnRegistry: (image: string) => `${image} was never pushed to its registry`,
  pushOrDeclare: (image: string) =>
    `Build and push it, or describe a stand-in first: \`lab image ${image}\`.`,
  imageListensElsewhere: (name: string, image: string) =>
    `${name} runs image ${image}, whose server listens on another port.`,
  imageRunsNoServer: (name: string, image: string) =>
    `${name} runs image ${image} with a command that opens no port.`,
};
