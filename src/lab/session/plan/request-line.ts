// Records the mutating API requests of real docker clients as plan lines that replay them with curl.

import type { Endpoint, Request } from '../../../simulation/engine/http.ts';
import type { View } from '../../../simulation/engine/view.ts';
import { encodeBase64 } from '../../../simulation/model/encoding/base64.ts';
import type { Session } from '../session.ts';
import { quotedForTerminal } from './input.ts';

/** Wraps a machine's engine so that successful mutating requests are added to the session's history. */
export function recordedEngine(session: Session, machine: string, view: View): Endpoint {
  const engine = session.engine(machine, view);
  return {
    *request(request) {
      const { history, swarm } = session;
      const { now } = swarm.world;
      const line = lineOf(request, session);
      const response = yield* engine.request(request);
      if (line !== undefined && response.status < 400) history?.add(now, machine, line);
      return response;
    },
  };
}

/** Endpoints that change nothing, regardless of the method. */
const readOnlyPaths = /\/(?:auth|session|wait|attach|resize|_ping)(?:\?|$)/;

/** IDs and versions can differ in a replay, so the line names the object and looks up its current version. */
function lineOf({ method, target, body: given }: Request, session: Session): string | undefined {
  if (method === 'GET' || method === 'HEAD' || readOnlyPaths.test(target)) return undefined;
  // An attached exec would block the terminal until it ends. Its standard input is not recorded.
  const body = /\/exec\/\w+\/start$/.test(target) ? '{"Detach":true}' : given;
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
  if (/\/archive\?/.test(path))
    return `echo ${encodeBase64(body)} | base64 -d | curl -s --unix-socket /var/run/docker.sock -X PUT --data-binary @- ${url}`;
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
