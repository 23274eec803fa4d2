// The states and captions of the subjects `network` and `request`.

import { isSuccess, type RequestTrace } from '../../lab/observe/view-model/network/network-view.ts';
import type { ViewModel } from '../../lab/observe/view-model/view-model.ts';
import { type Caption, listed } from './caption.ts';

export interface NetworkState {
  readonly kind: 'network';
  readonly name: string;
  /** Those that have set it up. */
  readonly machines: readonly string[];
}

export interface RequestState {
  readonly kind: 'request';
  readonly request: RequestTrace;
}

export function networkState(name: string, { objects, machines }: ViewModel): NetworkState | undefined {
  if (!objects?.some((each) => each.kind === 'network' && each.name === name)) return undefined;
  const members = machines.filter(({ networks }) => networks?.includes(name));
  return { kind: 'network', name, machines: members.map((machine) => machine.name) };
}

export function requestState(request: RequestTrace | undefined): RequestState | undefined {
  return request && { kind: 'request', request };
}

export function networkCaption({ name, machines }: NetworkState): Caption {
  if (machines.length === 0)
    return { en: `No machine has set up the network ${name}.`, zh: `还没有机器建立网络 ${name}。` };
  const { en, zh } = listed(machines);
  return { en: `The network ${name} is set up on ${en}.`, zh: `网络 ${name} 已在 ${zh} 上建立。` };
}

export function requestCaption({ request: { target, outcome } }: RequestState): Caption {
  const [en, zh] = [`The request to ${target}`, `发往 ${target} 的请求`];
  if (outcome === undefined) return { en: `${en} is on its way.`, zh: `${zh}还在路上。` };
  if (isSuccess(outcome)) return { en: `${en} gets an answer.`, zh: `${zh}得到了响应。` };
  return { en: `${en} fails.`, zh: `${zh}失败了。` };
}
