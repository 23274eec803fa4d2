// What real docker clients ask of an engine, as the lines of a plan: the requests that change something, as curl sends them.

import type { Endpoint, Request } from '../../engine/http.ts';
import type { Session } from '../session.ts';
import { quotedForTerminal } from './input.ts';

/** The engine of a machine, which keeps for plans what it is asked to do. */
export function recordedEngine(session: Session, machine: string): Endpoint {
  const engine = session.engine(machine);
  return {
    *request(request) {
      const { typed, swarm } = session;
      const { now } = swarm.world;
      const line = lineOf(request, session);
      const response = yield* engine.request(request);
      if (line !== undefined && response.status < 400) typed?.add(now, machine, line);
      return response;
    },
  };
}

/** Requests that change nothing, whatever their method. */
const looks = /\/(?:auth|session|wait|attach|resize|_ping)(?:\?|$)/;

/** A plan has other versions of objects, so the line asks for the one of then, by the object's name. */
function lineOf({ method, target, body }: Request, session: Session): string | undefined {
  if (method === 'GET' || method === 'HEAD' || looks.test(target)) return undefined;
  const path = target.replace(/^\/v\d+\.\d+/, '');
  const [, kind = '', id = '', rest = ''] =
    /^\/(service|node|secret|config)s\/([^/?]+)(.*)$/.exec(path) ?? [];
  const name = id === '' ? '' : nameOf(kind, decodeURIComponent(id), session);
  const known = id === '' || id === 'create' ? path : `/${kind}s/${encodeURIComponent(name)}${rest}`;
  const inspect =
    id === ''
      ? `docker info -f '{{.Swarm.Cluster.Version.Index}}'`
      : `docker ${kind} inspect -f '{{.Version.Index}}' ${quotedForTerminal(name)}`;
  const url = /[?&]version=\d+/.test(known)
    ? `"http://localhost${known.replace(/["$`\\]/g, '\\$&').replace(/([?&]version=)\d+/, (_, key) => `${key}$(${inspect})`)}"`
    : quotedForTerminal(`http://localhost${known}`);
  const data =
    body === '' ? '' : ` -H 'content-type: application/json' -d ${quotedForTerminal(body.trimEnd())}`;
  return `curl -s --unix-socket /var/run/docker.sock -X ${method}${data} ${url}`;
}

function nameOf(kind: string, id: string, { swarm }: Session): string {
  const state = swarm.state();
  if (kind === 'node') return state?.get('node', id)?.description?.hostname ?? id;
  if (kind !== 'service' && kind !== 'secret' && kind !== 'config') return id;
  return state?.get(kind, id)?.spec.name ?? id;
}
