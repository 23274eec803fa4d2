// Summarizes several requests for the network view: selects the requests to draw, and the steps to draw of each.

import { isSuccess, type RequestTrace, type TraceStep, type TunnelPacket } from './network-view.ts';

/** The requests since the time `from`. Of several commands with the same client and target, only the latest counts. */
export function requestsSince(all: readonly RequestTrace[], from: number): readonly RequestTrace[] {
  const recent = all.filter(({ at }) => at >= from);
  return recent.filter(({ client, target, source }) => {
    const latest = recent.findLast((each) => each.client === client && each.target === target);
    return latest?.source === source;
  });
}

export function hasFailed({ outcome }: RequestTrace): boolean {
  return outcome !== undefined && !isSuccess(outcome);
}

/** The request to draw: the last that failed, as in `lab explain request`, or the last with a tunnel, or the last. */
export function mainRequest(all: readonly RequestTrace[]): RequestTrace | undefined {
  const ordered = all.toSorted((a, b) => a.lastAt - b.lastAt);
  const hasTunnel = ({ steps }: RequestTrace) => steps.some(({ kind }) => kind === 'tunnel');
  return ordered.findLast(hasFailed) ?? ordered.findLast(hasTunnel) ?? ordered.at(-1);
}

/** The steps from the client to the server. A reply takes the same way back, and is left out unless it is lost. */
export function outboundSteps(steps: readonly TraceStep[]): readonly TraceStep[] {
  return steps.filter((step, i) => {
    const isReply = step.kind === 'reply' || (step.kind === 'tunnel' && step.isReply);
    return isReply ? steps[i + 1]?.kind === 'failure' : step.kind !== 'timeout';
  });
}

/** The sender and the destination of the two packets in a tunnel. */
export function packetAddresses(
  { outer, inner }: TunnelPacket,
  isReply: boolean,
): { outer: string; inner: string } {
  return {
    outer: `${outer.from} → ${outer.to}:${outer.port}`,
    inner: isReply
      ? `${inner.from}:${inner.port} → ${inner.to}`
      : `${inner.from} → ${inner.to}:${inner.port}`,
  };
}

export interface OutcomeLine {
  /** Such as `✓ 5 × client → shop.example:80 → web.1`. */
  readonly title: string;
  /** One of the requests that the line stands for. */
  readonly request: RequestTrace;
}

/** Returns one line for each group of requests with the same client, target, task and outcome. */
export function outcomeLines(requests: readonly RequestTrace[]): readonly OutcomeLine[] {
  const groups = new Map<string, { readonly request: RequestTrace; readonly count: number }>();
  for (const request of requests) {
    const key = `${routeText(request)} ${request.outcome}`;
    groups.set(key, { request, count: (groups.get(key)?.count ?? 0) + (request.count ?? 0) });
  }
  return [...groups.values()].map(({ request, count }) => ({
    title: `${signOf(request)} ${count > 1 ? `${count} × ` : ''}${routeText(request)}`,
    request,
  }));
}

/**
 * Such as `client → shop.example:80 → web.1`. The task is the one that answered, or was chosen for a failed request.
 */
function routeText(request: RequestTrace): string {
  const { client, target, steps } = request;
  const task = hasFailed(request)
    ? steps.findLast((step) => step.kind === 'choice')?.task
    : steps.findLast(({ kind }) => kind === 'accept')?.to;
  return [client, target, ...(task?.kind === 'container' ? [task.name] : [])].join(' → ');
}

function signOf(request: RequestTrace): string {
  if (request.outcome === undefined) return '…';
  return hasFailed(request) ? '✕' : '✓';
}
