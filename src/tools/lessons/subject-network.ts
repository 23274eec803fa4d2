// The states and captions of the subjects `network`, `request` and `packet`.

import type { RequestTrace } from '../../lab/observe/view-model/network/network-view.ts';
import { hasFailed, mainRequest } from '../../lab/observe/view-model/network/summary.ts';
import type { ViewModel } from '../../lab/observe/view-model/view-model.ts';
import { type Caption, listed } from './caption.ts';

export interface NetworkState {
  readonly kind: 'network';
  readonly name: string;
  /** Those that have set it up. */
  readonly machines: readonly string[];
}

export interface RequestState {
  readonly kind: 'request' | 'packet';
  /** One for each path that they have taken; at least one. */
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

export function networkCaption({ name, machines }: NetworkState): Caption {
  if (machines.length === 0)
    return { en: `No machine has set up the network ${name}.`, zh: `还没有机器建立网络 ${name}。` };
  const { en, zh } = listed(machines);
  return { en: `The network ${name} is set up on ${en}.`, zh: `网络 ${name} 已在 ${zh} 上建立。` };
}

export function requestCaption({ requests }: RequestState): Caption {
  const targets = new Set(requests.map(({ target }) => target));
  const [target] = targets.size === 1 ? targets : [];
  const [en, zh] = target === undefined ? ['', ''] : [` to ${target}`, `发往 ${target} 的`];
  const [all, failed] = [countOf(requests), countOf(requests.filter(hasFailed))];
  if (requests.some(({ outcome }) => outcome === undefined))
    return { en: `A request${en} is on its way.`, zh: `${zh}请求还在路上。` };
  if (all === 1 && failed === 1) return { en: `The request${en} fails.`, zh: `${zh}请求失败了。` };
  if (all === 1) return { en: `The request${en} gets an answer.`, zh: `${zh}请求得到了响应。` };
  if (failed === 0) return { en: `Every request${en} gets an answer.`, zh: `${zh}每个请求都得到了响应。` };
  if (requests.every(hasFailed)) return { en: `Every request${en} fails.`, zh: `${zh}每个请求都失败了。` };
  if (all === undefined) return { en: `Some requests${en} fail.`, zh: `${zh}请求有一部分失败了。` };
  return {
    en: `${failed} of ${all} requests${en} ${failed === 1 ? 'fails' : 'fail'}.`,
    zh: `${zh}请求共 ${all} 个，其中 ${failed} 个失败了。`,
  };
}

export function packetCaption(state: RequestState): Caption {
  const steps = mainRequest(state.requests)?.steps ?? [];
  const failure = steps.find((step) => step.kind === 'failure')?.failure;
  if (failure?.why === 'no machine') {
    return {
      en: `The machines' network cannot deliver to ${failure.address}.`,
      zh: `机器网络无法把数据包送到 ${failure.address}。`,
    };
  }
  if (failure !== undefined || steps.every(({ kind }) => kind !== 'tunnel')) return requestCaption(state);
  return { en: 'The packet travels inside another packet.', zh: '数据包装在另一个数据包里传送。' };
}

/** Undefined if some were not counted. */
function countOf(requests: readonly RequestTrace[]): number | undefined {
  const counts = requests.flatMap(({ count }) => count ?? []);
  return counts.length < requests.length ? undefined : counts.reduce((sum, count) => sum + count, 0);
}
