// Collects the hops of requests to services for the diagram: to a machine, on to the task that it chooses,
// and back.

import type { RequestLeg, Stop } from '../../../lab/observe/view-model/view-model.ts';
import { requestKey } from '../../../simulation/agent/network/serve.ts';
import { recordsOf } from '../../../simulation/agent/network/state.ts';
import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Answer } from '../../../simulation/model/networking/traffic.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';

/** The maximum per frame: the newest. The page could not draw more. */
const mostLegs = 400;

export class Requests implements Watcher<SwarmTypes> {
  readonly #world: SwarmWorld;
  #legs: RequestLeg[] = [];
  /** The containers that wait for a response, by request, oldest first. */
  readonly #clients = new Map<string, Stop>();

  constructor(world: SwarmWorld) {
    this.#world = world;
  }

  sent(from: string, to: string, body: SwarmTypes['body'], due: number | undefined): void {
    switch (body.kind) {
      case 'request': {
        const start = this.#isMachine(from) ? { machine: from } : { ...this.#stop(from), port: body.port };
        this.#add(requestKey(body), 'request', start, this.#stop(to), due);
        return;
      }
      case 'overlay.request': {
        const task = this.#taskAt(from, body.address);
        const end = { machine: to, ...(task !== undefined && { task }) };
        this.#add(
          requestKey(body),
          'request',
          this.#clients.get(requestKey(body)) ?? { machine: from },
          end,
          due,
        );
        return;
      }
      case 'request.answered':
      case 'overlay.answered': {
        const { answer } = body;
        const task = answer.kind === 'response' && answer.by.host === from ? answer.by.taskId : '';
        const start = { ...this.#stop(from), ...(task !== '' && { task }) };
        // The last host that it passes is the client's.
        const request = `${body.route[0] ?? to}/${body.id}`;
        this.#add(request, kindOf(answer), start, this.#clients.get(request) ?? this.#stop(to), due);
        this.#clients.delete(request);
      }
    }
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (note.kind !== 'request.path') return;
    const request = requestKey(note);
    if (note.step === 'sent') {
      this.#clients.set(request, { machine: host, task: note.container });
      // Lost requests would stay for ever.
      const [oldest = ''] = this.#clients.keys();
      if (this.#clients.size > mostLegs) this.#clients.delete(oldest);
    }
    const client = this.#clients.get(request);
    // A request to a container on the same machine is no message.
    if (note.step === 'delivered' && note.container !== undefined && client?.machine === host)
      this.#add(request, 'request', client, { machine: host, task: note.container }, this.#world.now);
  }

  handled({ at, kind, to, body }: SimEvent<SwarmTypes>): void {
    if (kind === 'timer' && body.kind === 'requests.timeout') {
      this.#add(`${to}/${body.id}`, 'silence', { machine: to }, { machine: '' }, at);
    }
    if (kind !== 'message' || body.kind !== 'request') return;
    // The machine that received it has a task itself.
    const state = this.#world.stateOf(to);
    const serving = state?.role === 'node' ? state.agent?.network.serving.get(requestKey(body)) : undefined;
    if (serving === undefined) return;
    this.#add(requestKey(body), 'request', { machine: to }, { machine: to, task: serving.taskId }, at);
  }

  /** The hops that have started since the last call. */
  take(): readonly RequestLeg[] {
    const legs = this.#legs.slice(-mostLegs);
    this.#legs = [];
    return legs;
  }

  #add(request: string, kind: RequestLeg['kind'], from: Stop, to: Stop, due: number | undefined): void {
    const isInside = from.machine === to.machine && from.task === to.task;
    if (isInside || this.#isHealthCheck(request)) return;
    if (this.#legs.length >= 2 * mostLegs) this.#legs = this.#legs.slice(-mostLegs);
    const isLost = to.machine !== '' && !this.#world.isUp(to.machine);
    const sent = this.#world.now;
    this.#legs.push({ request, kind, from, to, sent, due: isLost ? undefined : due });
  }

  /** The checks of a load balancer are not drawn: they would look like requests of clients, and lost ones too. */
  #isHealthCheck(request: string): boolean {
    const [client = '', id] = request.split('/');
    const state = client === '' ? undefined : this.#world.stateOf(client);
    return state?.role === 'load-balancer' && state.pending.get(Number(id))?.passed === undefined;
  }

  #stop(host: string): Stop {
    if (this.#isMachine(host)) return { machine: host };
    return { machine: '', ...(this.#world.configOf(host).role === 'load-balancer' && { balancer: host }) };
  }

  /** Clients and load balancers are outside. */
  #isMachine(host: string): boolean {
    return this.#world.configOf(host).role === 'node';
  }

  /** The task that has an address, according to a machine. */
  #taskAt(machine: string, address: string): string | undefined {
    const state = this.#world.stateOf(machine);
    if (state?.role !== 'node' || state.agent === undefined) return undefined;
    for (const { endpoints } of recordsOf(state.agent.network)) {
      const found = endpoints.find((endpoint) => endpoint.address === address);
      if (found !== undefined) return found.taskId;
    }
    return undefined;
  }
}

function kindOf(answer: Answer): RequestLeg['kind'] {
  return answer.kind === 'response' && answer.status < 400 ? 'answer' : 'failure';
}
