// The default engine of the recordings. Its responses are fixed.

import {
  config,
  containers,
  driverSecret,
  events,
  globalServiceId,
  images,
  info,
  leader,
  leaderId,
  lines,
  manager,
  networks,
  progress,
  secret,
  service,
  swarm,
  tasks,
  templated,
  values,
  version,
  volumes,
  web,
  worker,
} from './canned-objects.ts';
import {
  type CannedResponse,
  type CannedResponses,
  errorResponse,
  FakeEngine,
  type FakeEngineOptions,
} from './fake-engine.ts';

/** The responses to reading and changing an object, under each of its names. */
function object(
  kind: string,
  names: readonly string[],
  body: unknown,
  removed: number,
): ReadonlyArray<readonly [string, CannedResponse]> {
  return names.flatMap(
    (name): ReadonlyArray<readonly [string, CannedResponse]> => [
      [`GET /${kind}/${name}`, { body }],
      [`DELETE /${kind}/${name}`, { status: removed, body: '' }],
      [`POST /${kind}/${name}/update`, { body: '' }],
    ],
  );
}

function missing(kind: string, message: string): ReadonlyArray<readonly [string, CannedResponse]> {
  return ['GET', 'DELETE'].map((method) => [`${method} /${kind}/nope`, errorResponse(404, message)]);
}

const ordinary: CannedResponses = Object.fromEntries<CannedResponse>([
  ['GET /nodes', { body: [leader, worker, manager] }],
  ['GET /info', { body: info }],
  ['GET /version', { body: version }],
  ['GET /swarm', { body: swarm }],
  ['GET /swarm/unlockkey', { body: { UnlockKey: 'SWMKEY-1-abc' } }],
  ['POST /swarm/init', { body: JSON.stringify(leaderId) }],
  ...['join', 'leave', 'update', 'unlock'].map((verb): [string, CannedResponse] => [
    `POST /swarm/${verb}`,
    { body: '' },
  ]),
  ['GET /configs', { body: [config, templated] }],
  ['POST /configs/create', { status: 201, body: { ID: 'newconfig' } }],
  ['GET /secrets', { body: [secret, driverSecret] }],
  ['POST /secrets/create', { status: 201, body: { ID: 'newsecret' } }],
  ['GET /networks', { body: networks }],
  ['POST /networks/create', { status: 201, body: { Id: 'newnet', Warning: 'careful' } }],
  ['POST /networks/net10/connect', { body: '' }],
  ['GET /volumes', { body: { Volumes: volumes, Warnings: ['odd'] } }],
  ['POST /volumes/create', { status: 201, body: volumes[0] }],
  ['PUT /volumes/vol3aaaaaaaaaaaaaaaaaaaaa', { body: '' }],
  ['GET /tasks', { body: tasks }],
  [`GET /services/${web}`, { body: service(web, 'web') }],
  [`GET /services/${globalServiceId}`, { body: service(globalServiceId, 'glob') }],
  ['GET /containers/json', { body: containers }],
  ['GET /images/json', { body: images }],
  ['POST /images/create', { body: lines(progress) }],
  ['GET /events', { body: lines(events) }],
  ['POST /auth', { body: { IdentityToken: '', Status: 'Login Succeeded' } }],
  ...[leader, manager, worker].flatMap((node) =>
    object('nodes', [node.ID, node.Description.Hostname], node, 200),
  ),
  ...[config, templated].flatMap((each) => object('configs', [each.ID, each.Spec.Name], each, 204)),
  ...[secret, driverSecret].flatMap((each) => object('secrets', [each.ID, each.Spec.Name], each, 204)),
  ...networks.flatMap((each) => object('networks', [each.Id, each.Name], each, 204)),
  ...volumes.flatMap((each) => object('volumes', [each.Name], each, 204)),
  ...missing('nodes', 'node nope not found'),
  ...missing('configs', 'config nope not found'),
  ...missing('secrets', 'secret nope not found'),
  ...missing('networks', 'network nope not found'),
  ...missing('volumes', 'get nope: no such volume'),
  ['GET /configs/values', { body: values }],
  // Malformed responses.
  ['GET /nodes/bare', { status: 503, headers: { 'Content-Type': 'text/plain' }, body: 'plain words\n' }],
  [
    'GET /nodes/charset',
    { status: 500, headers: { 'Content-Type': 'application/json; charset=utf-8' }, body: '{"message":"m"}' },
  ],
  ['GET /nodes/nomessage', { status: 404, body: {} }],
  ['GET /nodes/emptymessage', { status: 409, body: { message: '' } }],
  ['GET /nodes/empty', { status: 503, body: '' }],
  ['GET /nodes/broken', { body: 'nope' }],
  ['GET /nodes/html', { status: 500, body: '<html>' }],
  ['GET /nodes/cut', { body: '{"ID":"x"' }],
]);

/** How an engine differs from the default one. */
export interface Variant extends FakeEngineOptions {
  readonly answers?: CannedResponses;
}

export function defaultEngine({ answers, ...variant }: Variant = {}): FakeEngine {
  return new FakeEngine({ ...variant, answers: { ...ordinary, ...answers } });
}
