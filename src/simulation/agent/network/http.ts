// What well-known servers do with an HTTP request: they log it, and a registry keeps and lists its tags.

import { FileError, type FileSystem } from '../../container/files.ts';
import { serverOf } from '../../model/images/image-config.ts';
import { bodyOf, type HttpRequest, type HttpResponse } from '../../model/networking/traffic.ts';
import { standardEpoch, strftime } from '../../text/calendar.ts';
import { compare, toBytes } from '../../text/text.ts';
import { fileSystemOf } from '../commands/files.ts';
import { runsSimulatedCommand } from '../commands/listening.ts';
import type { Container } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { hasKnownStorage } from '../known-server.ts';
import { publishNewLines } from '../logs.ts';
import { writeLines } from '../program.ts';
import type { AgentState } from '../state.ts';

/** @param standIn the response of a program that is not simulated */
export function handleHttp(
  context: AgentContext,
  state: AgentState,
  container: Container,
  request: HttpRequest,
  standIn: HttpResponse,
): HttpResponse {
  const { image, config, behaviour } = container;
  const hasOtherProgram =
    image.commandKnown || config.entrypoint.length > 0 || runsSimulatedCommand(container);
  const { requestLog, repositories } = (hasOtherProgram ? undefined : serverOf(image)) ?? {};
  const response =
    repositories === undefined || standIn.status !== 200
      ? standIn
      : {
          ...standIn,
          ...askRegistry(
            fileSystemOf(context, container, false),
            repositories,
            request,
            hasKnownStorage(context, container),
          ),
        };
  if (requestLog !== undefined && behaviour.logs === undefined) {
    writeLines(context, container, [
      { stream: 'stdout', text: logLine(requestLog, context.now(), request, response) },
    ]);
    publishNewLines(context, state, container);
  }
  return response;
}

function logLine(
  format: string,
  now: number,
  { method, path, agent }: HttpRequest,
  response: HttpResponse,
): string {
  const values: Readonly<Record<string, string | number>> = {
    client: response.by.client,
    time: strftime('%d/%b/%Y:%T %z', standardEpoch + now),
    request: `${method} ${path} HTTP/1.1`,
    status: response.status,
    bytes: method === 'HEAD' ? 0 : toBytes(bodyOf(response)).length,
    agent,
  };
  return format.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
}

const root = { uid: 0, gid: 0, name: 'root' };

/**
 * The part of the distribution API that shows what was pushed. A tag is a file, as in the real registry, so it lasts as
 * long as the container or its volume.
 * @param isComplete whether the files are all that it has
 * @returns undefined for any other request
 */
function askRegistry(
  files: FileSystem,
  folder: string,
  { method, path, body = '' }: HttpRequest,
  isComplete: boolean,
): Pick<HttpResponse, 'status' | 'body'> | undefined {
  const json = (value: object, status = 200) => ({ status, body: `${JSON.stringify(value)}\n` });
  const [, name, list, tag] =
    /^\/v2\/([a-z\d]+(?:[._/-]+[a-z\d]+)*)\/(?:(tags\/list)|manifests\/(\w[\w.:-]*))$/.exec(path) ?? [];
  if (method === 'PUT' && tag !== undefined) {
    try {
      files.write(`${folder}/${name}/_manifests/tags/${tag}/current/link`, body, root);
      return { status: 201, body: '' };
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return json({ errors: [{ code: 'UNKNOWN', message: 'unknown error' }] }, 500);
    }
  }
  if (method !== 'GET' && method !== 'HEAD') return undefined;
  const pushed = files
    .knownBelow(folder)
    .flatMap((file) => [...file.matchAll(/^(.+)\/_manifests\/tags\/(.+)\/current\/link$/g)]);
  if (path === '/v2/') return { status: 200, body: '{}' };
  if (path === '/v2/_catalog')
    return json({ repositories: [...new Set(pushed.map(([, each = '']) => each))].sort(compare) });
  const tags = pushed.flatMap(([, each, own = '']) => (each === name ? own : [])).sort(compare);
  // A digest outlives the tag that has named it.
  const isMissing = tag?.includes(':') ? tags.length === 0 : tag !== undefined && !tags.includes(tag);
  if (isMissing && isComplete)
    return json({ errors: [{ code: 'MANIFEST_UNKNOWN', message: 'manifest unknown' }] }, 404);
  if (list === undefined) return undefined;
  if (tags.length > 0) return json({ name, tags });
  const message = 'repository name not known to registry';
  return json({ errors: [{ code: 'NAME_UNKNOWN', message, detail: { name } }] }, 404);
}
