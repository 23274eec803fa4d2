// How a schedule names a client's request, so that a fault keeps its place when the client's timing differs.

export interface RequestName {
  /** From 1, in the order of arrival. */
  readonly number: number;
  /** If set, only the requests of this route count, so other requests may come in any number and order. */
  readonly route?: string;
}

/** `after` is when the response is ready, and before the swarm does anything else. */
export interface RequestPlace extends RequestName {
  readonly when: 'before' | 'after';
}

export const requestFaultKinds = ['lost-response', 'conflict', 'killed-program'] as const;

/** A fault of one request, which hits no machine. */
export interface RequestFault {
  readonly kind: (typeof requestFaultKinds)[number];
  readonly request: RequestName;
}

const phrases: Readonly<Record<RequestFault['kind'], string>> = {
  'lost-response': 'lose response to',
  conflict: 'conflict with',
  'killed-program': 'kill program at',
};

/** Such as `request 4`, or `request 2 of GET /tasks`. */
export function requestText({ number, route }: RequestName): string {
  return `request ${number}${route === undefined ? '' : ` of ${route}`}`;
}

export function requestFaultText({ kind, request }: RequestFault): string {
  return `${phrases[kind]} ${requestText(request)}`;
}

/** Reads the form of `requestText`. */
export function parseRequestName(text: string): RequestName | undefined {
  const [, number, method, path] = /^request ([1-9]\d{0,8})(?: of ([A-Z]+) (\/\S*))?$/.exec(text) ?? [];
  if (number === undefined) return undefined;
  return { number: Number(number), ...(method && path && { route: routeOf(method, path) }) };
}

/** Reads the form of `requestFaultText`. */
export function parseRequestFault(text: string): RequestFault | undefined {
  const kind = requestFaultKinds.find((each) => text.startsWith(`${phrases[each]} `));
  const request = kind && parseRequestName(text.slice(phrases[kind].length + 1));
  return kind && request && { kind, request };
}

/** The path of a request, without the version of the API and the query. */
export function plainPath(target: string): string {
  return target.replace(/^\/v[\d.]+(?=\/)/, '').replace(/\?.*/s, '');
}

/** The method and the plain path, with a star for the name or ID of an object. */
export function routeOf(method: string, target: string): string {
  const [, group = '', ...rest] = plainPath(target).split('/');
  const isAction =
    ['swarm', 'system'].includes(group) || /^(?:|create|json|prune|search|load|get)$/.test(rest.join('/'));
  // The name of an image has slashes.
  const parts = isAction ? rest : ['*', ...rest.slice(1).slice(-1)];
  return `${method} /${[group, ...parts].map((part) => (/^[\w-]*$/.test(part) ? part : '*')).join('/')}`;
}

/** Whether a request of this route updates an object, and is rejected if its version is no longer the latest. */
export function isVersioned(route: string): boolean {
  return /^POST \/(?:(?:service|node|secret|config)s\/\*|swarm)\/update$/.test(route);
}
