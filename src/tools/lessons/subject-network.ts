// The states and captions of a lesson's pictures of a `network`, `request` or `packet` (see subject-state.ts).

import type { RequestTrace } from '../../lab/observe/view-model/network/network-view.ts';
import { hasFailed, mainRequest } from '../../lab/observe/view-model/network/summary.ts';
import type { ViewModel } from '../../lab/observe/view-model/view-model.ts';
import type { Captions } from './catalogue/en/captions.ts';

export interface NetworkState {
  readonly kind: 'network';
  readonly name: string;
  /** The machines that have set up the network. */
  readonly machines: readonly string[];
}

export interface RequestState {
  readonly kind: 'request' | 'packet';
  /** One request for each path that the requests have taken; at least one. */
  readonly requests: readonly RequestTrace[];
}

export function networkState(name: string, { objects, machines }: ViewModel): NetworkState | undefined {
  if (!objects?.some((each) => each.kind === 'network' && each.name === name)) return undefined;
  const members = machines.filter(({ networks }) => networks?.includes(name));
  return { kind: 'network', name, machines: members.map((machine) => machine.name) };
}

export function requestState(
  kind: RequestState['kind'],
  requests: readonly RequestTrace[],
): RequestState | undefined {
  return requests.length === 0 ? undefined : { kind, requests };
}

export function requestCaption({ requests }: RequestState, t: Captions): string {
  const targets = new Set(requests.map(({ target }) => target));
  const [target] = targets.size === 1 ? targets : [];
  const [all, failed] = [countOf(requests), countOf(requests.filter(hasFailed))];
  if (requests.some(({ outcome }) => outcome === undefined)) return t.onItsWay(target);
  if (all === 1) return failed === 1 ? t.requestFails(target) : t.requestSucceeds(target);
  if (failed === 0) return t.allSucceed(target);
  if (requests.every(hasFailed)) return t.allFail(target);
  if (all === undefined || failed === undefined) return t.someFail(target);
  return t.shareFails(failed, all, target);
}

export function packetCaption(state: RequestState, t: Captions): string {
  const steps = mainRequest(state.requests)?.steps ?? [];
  const failure = steps.find((step) => step.kind === 'failure')?.failure;
  if (failure?.why === 'no machine') return t.undeliverable(failure.address);
  if (failure !== undefined || steps.every(({ kind }) => kind !== 'tunnel')) return requestCaption(state, t);
  return t.tunnel;
}

/** The number of requests that the traces stand for. Undefined if a trace has no count. */
function countOf(requests: readonly RequestTrace[]): number | undefined {
  const counts = requests.flatMap(({ count }) => count ?? []);
  return counts.length < requests.length ? undefined : counts.reduce((sum, count) => sum + count, 0);
}
