// English texts of the network view.

import { b, type Name, type Sentence, say } from '../../../../../lab/base/sentence.ts';
import { list } from '../../../../../lab/observe/catalogue/en/format.ts';
import type {
  PathFailure,
  PathStop,
  ReplyStatus,
  TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';

export function nameOf(stop: PathStop): Name {
  return b(stop.kind === 'container' ? stop.name : stop.host);
}

export const network = {
  view: 'Network view',
  open: 'Show the network view',
  close: 'Close the network view',
  map: 'Machines and overlay networks',
  noOverlay: 'On no overlay network',
  showAll: 'Show all',
  closed: (port: string) => `${port} closed`,
  nodeAddress: 'node',
  nodeAddressMore: 'The address of the node itself on this network. It forwards connections from there.',
  gone: 'gone',
  stillRuns: 'still running',
  request: 'Request to follow',
  noRequest: 'Send a request, and follow it here step by step.',
  send: 'Send a request',
  fromOutside: (target: string) => `From outside to ${target}`,
  fromTask: (task: string, service: string) => `From ${task} to ${service}`,
  outcomes: 'Outcomes of the requests',
  replay: 'Replay',
  steps: 'Steps of the request',
  previous: 'Previous step of the request',
  next: 'Next step of the request',
  stepOf: (step: number, all: number) => `${step} of ${all}`,
  stepNames: {
    connect: 'Name',
    dns: 'DNS',
    packet: 'To the port',
    'virtual-ip': 'Virtual IP',
    mesh: 'Routing mesh',
    choice: 'Chosen task',
    tunnel: 'VXLAN',
    accept: 'Delivery',
    reply: 'Reply',
    resend: 'Sent again',
    failure: 'Dies here',
    timeout: 'Timeout',
  } satisfies Record<TraceStep['kind'], string>,
  step: stepSentence,
};

function stepSentence(step: TraceStep): Sentence {
  const [from, to] = [nameOf(step.from), nameOf(step.to)];
  const [here, there] = [b(step.from.host), b(step.to.host)];
  switch (step.kind) {
    case 'connect': {
      const target = b(`${step.name}:${step.port}`);
      if (step.role === 'proxy')
        return say`${from} passes the request on to ${target}, over a connection of its own.`;
      return step.role === 'service'
        ? say`${from} needs ${target} for its answer.`
        : say`${from} wants to connect to ${target}.`;
    }
    case 'dns':
      return step.isVirtual
        ? say`Docker's DNS server on ${here} resolves ${b(step.name)} to ${b(step.address)}, the virtual IP of the service.`
        : say`Docker's DNS server on ${here} resolves ${b(step.name)} to ${b(step.address)}, the address of a container.`;
    case 'packet':
      return step.from.host === step.to.host
        ? say`The packet goes to port ${step.port} of the same machine.`
        : say`An ordinary packet goes from ${here} to port ${step.port} of ${there}.`;
    case 'virtual-ip':
      return say`No container has ${b(step.address)}. The kernel of ${here} takes the packet, and balances it over the tasks of ${b(step.service)}.`;
    case 'mesh':
      return say`${here} listens on port ${step.port} for ${b(step.service)}, like every node. It balances the packet over the tasks.`;
    case 'choice': {
      const { task, tasks, isStale } = step;
      const among = tasks > 1 ? `, the next of ${tasks} tasks` : '';
      const stale = isStale
        ? ' That task no longer runs, but this node has not heard so: a stale endpoint.'
        : '';
      return say`${here} chooses ${b(task.name)} at ${task.address ?? ''} on ${b(task.host)}${among}.${stale}`;
    }
    case 'tunnel':
      return step.isReply
        ? say`${here} wraps the reply in the same way, and sends it to ${there}.`
        : say`${here} wraps the packet in a VXLAN packet, and sends that to ${there}.${step.from.kind === 'balancer' ? ' The inner sender is now the node itself.' : ''}`;
    case 'accept':
      return step.isUnwrapped
        ? say`${there} unwraps the packet, and ${to} accepts the connection.`
        : say`${to} is on this machine, so no tunnel is needed. It accepts the connection.`;
    case 'reply':
      return say`The reply goes back to ${to}: ${replyText(step.status)}.`;
    case 'resend':
      return say`${from} has had no reply, and TCP sends the packet again.`;
    case 'failure':
      return failureSentence(step.failure, to, here, there);
    case 'timeout':
      return say`${from} gets no reply in time, and gives up.`;
  }
}

function replyText(status: ReplyStatus): string {
  if (typeof status === 'number') return `HTTP status ${status}`;
  return status === 'refused' ? 'the connection is refused' : 'the connection is closed without a response';
}

/** @param at where the request dies, on the host `there` */
function failureSentence(failure: PathFailure, at: Name, here: Name, there: Name): Sentence {
  const networks = (names: readonly string[]) => (names.length === 0 ? 'no network with DNS' : list(names));
  switch (failure.why) {
    case 'unresolved':
      return say`The name ${b(failure.name)} does not resolve for ${at}, so no packet is sent.`;
    case 'no shared network':
      return say`${b(failure.name)} does not resolve, so no packet is sent. It is on ${networks(failure.theirs)}, and ${at} is on ${networks(failure.own)}: they share no network.`;
    case 'closed port':
      return say`The firewall of ${there} drops the packet: port ${b(failure.port)} is closed. The sender is not told.`;
    case 'off':
      return say`${there} has no power, so the packet is lost. The sender is not told.`;
    case 'frozen':
      return say`${there} is frozen, and does not handle the packet.`;
    case 'no overlay':
      return say`Docker on ${there} is stopped or in no swarm, so nothing unwraps the packet.`;
    case 'cut':
      return say`The link from ${here} to ${there} is cut, so the packet is lost.`;
    case 'too large':
      return say`With its VXLAN header, the packet is too large for the link from ${here} to ${there}.`;
    case 'dropped':
      return say`The packet is lost between ${here} and ${there}.`;
    case 'no task':
      return say`${there} knows no task of the service that takes new connections.`;
    case 'unknown connection':
      return say`${there} has forgotten this connection, or its task is gone, so it drops the packet.`;
    case 'subnet overlap':
      return say`The client's address is inside the subnet of an overlay network on ${there}, so replies cannot reach it.`;
    case 'unknown address':
      return say`${there} knows no container with the address ${b(failure.address)}, so the packet goes nowhere.`;
    case 'other network':
      return say`${b(failure.address)} is on none of the networks of ${at}, so the packet goes nowhere.`;
    case 'no machine':
      return say`${b(failure.address)} is on none of the networks of ${at}, so the packet leaves for the machines' network. No machine has that address.`;
    case 'stale address':
      return say`${b(failure.address)} was a task of ${b(failure.service)}, and ${at} still has that address: a stale endpoint. The packet goes nowhere.`;
    case 'no container':
      return say`No container on ${there} has the address ${b(failure.address)} any more: a stale endpoint.`;
    case 'not listening':
      return say`${at} does not listen on port ${failure.port}.`;
    case 'no route':
      return say`${at} has no backend for this request.`;
    case 'no manager':
      return say`${at} has no backend for this request, because it cannot read the services from a manager.`;
  }
}
