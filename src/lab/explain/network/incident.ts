// Diagnoses a failed request. The cause is looked for in the run up to the request, because nothing later can have
// caused it. The current state shows whether that cause is still in effect, and what would fix it.

import { pause } from '../../../simulation/agent/lifecycle.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { rootLink } from '../origins/links.ts';
import { containerOf, type RunRecord } from '../record.ts';
import { explainService } from '../services/service.ts';
import { diagnoseNetworkFault, networkAdvice, remainderOf, sendTestRequests } from './network-faults.ts';
import type { Request } from './recorded-requests.ts';

/** How many test requests are sent for a diagnosis. */
const trials = 8;

interface NetworkFinding extends Pick<Draft, 'chain' | 'rule' | 'next' | 'youCan'> {
  /** The fault, as a clause of a sentence. */
  readonly text: Message;
}

export class Incident {
  /** The whole run. */
  readonly record: RunRecord;
  /** The run until the request ended. */
  readonly past: RunRecord;
  readonly request: Request;

  constructor(record: RunRecord, request: Request) {
    this.record = record;
    this.past = record.until(request.ended.seq);
    this.request = request;
  }

  /** Sends the request again in a copy of the present. Undefined if its client is gone. */
  retry(): 'succeeds' | 'fails' | undefined {
    if (!this.#hasClient()) return undefined;
    const { failed, errors, reached } = sendTestRequests(this.record, [this.request], trials, { delay: 0 });
    return failed === 0 && errors === 0 && reached.size > 0 ? 'succeeds' : 'fails';
  }

  /**
   * Finds the firewall or MTU fault that dropped the request, with advice for any part of it that is still in effect.
   */
  networkFault(): NetworkFinding | undefined {
    const { record, past, request } = this;
    const isLookup = request.ending.kind === 'unknown';
    const fault = diagnoseNetworkFault(past, [request], trials, this.#worldWithClient(), isLookup);
    if (fault === undefined) return undefined;
    const found = { chain: fault.causes.map((cause) => rootLink(past, cause)), rule: fault.rule };
    const rest = remainderOf(record, fault, isLookup);
    if (rest !== undefined) {
      const text = rest.undo.length === fault.undo.length ? fault.text : fault.pastText;
      const youCan = networkAdvice(record, rest, this.#hasClient() ? [request] : []);
      return { ...found, text, ...(youCan && { youCan }) };
    }
    const retry = this.retry();
    return {
      ...found,
      text: fault.pastText,
      ...(retry && { next: msg(retry === 'succeeds' ? 'succeedsNow' : 'failsForOtherReason') }),
    };
  }

  /** What was wrong with a service when the request ended; undefined if nothing was. */
  troubleOf(service: Service): Draft | undefined {
    return troubleIn(this.past, service);
  }

  /**
   * Returns a result of `troubleOf` with the advice that applies now. Undefined if the service has recovered, or if its
   * problem has other causes now.
   */
  lasting({ id }: Service, trouble: Draft): Draft | undefined {
    if (this.past === this.record) return trouble;
    const service = this.record.state()?.get('service', id);
    const present = service && troubleIn(this.record, service);
    const hasSameCauses = present?.chain.every(
      ({ root, event }) =>
        (root !== 'fault' && root !== 'command') || trouble.chain.some((link) => link.event === event),
    );
    if (present === undefined || !hasSameCauses) return undefined;
    const { youCan: _youCan, ...cause } = trouble;
    const { youCan } = present;
    return { ...cause, ...(youCan && { youCan }) };
  }

  /** Whether a service has the same spec now as when the request ended. */
  hasSameSpec(serviceId: string): boolean {
    const specIn = (record: RunRecord) => record.state()?.get('service', serviceId)?.spec;
    return equalData(specIn(this.past), specIn(this.record));
  }

  #hasClient(): boolean {
    const { host, target } = this.request;
    const { world } = this.record;
    return target.kind === 'port'
      ? world.isUp(host)
      : containerOf(world, host, target.taskId)?.phase === 'running';
  }

  /**
   * The world at the end of the request, for sending the request again. If the client container has ended since, it is
   * paused in that world, so that it does not end during the test.
   */
  #worldWithClient(): SwarmWorld {
    const { host, target, ended } = this.request;
    if (target.kind === 'port' || this.#hasClient()) return this.past.world;
    const world = this.past.worldAfter(this.past.previous(ended.seq));
    const client = containerOf(world, host, target.taskId);
    if (client !== undefined) pause(client);
    return world;
  }
}

function troubleIn(record: RunRecord, service: Service): Draft | undefined {
  // The explanation would say that no manager knows the service, but that does not make a request fail.
  if (record.state()?.get('service', service.id) === undefined) return undefined;
  const draft = explainService(record, service);
  return draft.isWell ? undefined : draft;
}
