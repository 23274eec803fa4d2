// docker create, docker container create

import type { Fiber } from '../../engine/fiber.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { ParseFailure } from '../../model/failure.ts';
import { familiarImage, parseImage, withDefaultTag } from '../../model/images/image.ts';
import { type ApiClient, fetchDaemonFeatures, postJson } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { string } from '../command-line/flag.ts';
import { type CreateRequest, createRequest } from '../container/create-request.ts';
import { containerFlags } from '../container/flags.ts';
import { CommandFailure, failureText, NotFoundError } from '../failure.ts';
import { pullImage } from './pull.ts';

export const containerCreate: Command = {
  name: 'create',
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  short: 'Create a new container',
  aliasesHelp: 'docker container create, docker create',
  arity: atLeast(1),
  interspersed: false,
  flags: [
    ...containerFlags,
    {
      name: 'pull',
      kind: string,
      usage: 'Pull image before creating ("always", "|missing", "never")',
      defaultValue: 'missing',
    },
  ],
  *run(invocation) {
    const id = yield* createContainer(invocation, readRequest(invocation));
    invocation.host.out(`${id}\n`);
    return 0;
  },
};

/** @throws CommandFailure with exit code 125 for invalid flags */
export function readRequest(invocation: Invocation): CreateRequest {
  try {
    const pull = invocation.flags.text('pull');
    if (!['always', 'missing', 'never', ''].includes(pull)) {
      throw new ParseFailure(`invalid pull option: '${pull}': must be one of "always", "missing" or "never"`);
    }
    return createRequest(invocation);
  } catch (error) {
    throw failureWithHelp(invocation, failureText(error));
  }
}

export function failureWithHelp({ command }: Invocation, message: string, exitCode = 125): CommandFailure {
  return new CommandFailure(
    `docker: ${message}\n\nRun 'docker ${command.name} --help' for more information`,
    exitCode,
  );
}

const imageId = /^(?:sha256:)?[0-9a-f]{64}$/;

/** Creates a container, pulling its image as `--pull` says. @returns its ID */
export function* createContainer(invocation: Invocation, request: CreateRequest): Fiber<string> {
  const { flags, client, host } = invocation;
  const image = imageId.test(request.Image) ? undefined : withDefaultTag(parseImage(request.Image));
  const progress = flags.on('quiet') ? () => {} : host.err;
  const query = { name: flags.text('name') || undefined, platform: flags.text('platform') || undefined };
  const body = yield* withLegacyMac(client, request);
  const create = () => postJson<CreateResponse>(client, '/containers/create', body, query);
  if (image !== undefined && flags.text('pull') === 'always') yield* pullImage(image, invocation, progress);
  let response: CreateResponse;
  try {
    response = yield* create();
  } catch (error) {
    if (!(error instanceof NotFoundError) || image === undefined || flags.text('pull') !== 'missing')
      throw error;
    progress(`Unable to find image '${familiarImage(image)}' locally\n`);
    yield* pullImage(image, invocation, progress);
    response = yield* create();
  }
  for (const warning of response.Warnings ?? []) host.err(`WARNING: ${warning}\n`);
  const loopback = request.HostConfig.Dns?.find((address) => address.startsWith('127.') || address === '::1');
  if (loopback !== undefined) host.err(`WARNING: Localhost DNS (${loopback}) may fail in containers.\n`);
  return response.Id;
}

/** Before API 1.44 the MAC address belongs to the container, and not to an endpoint. */
function* withLegacyMac(client: ApiClient, request: CreateRequest): Fiber<CreateRequest> {
  const { MacAddress } = request.NetworkingConfig.EndpointsConfig[request.HostConfig.NetworkMode] ?? {};
  const isLegacy = MacAddress && isOlder((yield* fetchDaemonFeatures(client)).version, '1.44');
  return isLegacy ? { ...request, MacAddress } : request;
}

interface CreateResponse {
  readonly Id: string;
  readonly Warnings: readonly string[] | null;
}
