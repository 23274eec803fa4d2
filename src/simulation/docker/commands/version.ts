// docker version

import type { VersionComponent, VersionResponse } from '../../engine/api.ts';
import { encodeJson } from '../../engine/encoding/json.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { execute } from '../../model/template/evaluate.ts';
import { TemplateError } from '../../model/template/parse.ts';
import { currentContext } from '../address.ts';
import { fetchDaemonFeatures, fetchJson } from '../client.ts';
import { type ClientVersion, clientVersion } from '../client-version.ts';
import { type Command, type Invocation, noArguments } from '../command-line/command.ts';
import { inspectFormatFlag } from '../command-line/common-flags.ts';
import { CommandFailure, failureText } from '../failure.ts';
import { entriesOf } from '../maps.ts';
import { badTemplateExitCode, parseFormat } from '../output/inspect.ts';
import { alignColumns } from '../output/table.ts';
import { buildTime } from '../output/time-format.ts';
import { toJson } from '../template/json.ts';
import { typed } from '../template/typed.ts';
import { versionInfo } from '../types/info.ts';

/** The version response of any engine. Old engines omit `Platform`. */
type ServerVersion = Omit<VersionResponse, 'Platform'> & Partial<Pick<VersionResponse, 'Platform'>>;

type ClientInfo = ClientVersion & { readonly ApiVersion: string; readonly Context: string };

export const version: Command = {
  name: 'version',
  usage: '[OPTIONS]',
  short: 'Show the Docker version information',
  section: 'common',
  arity: noArguments,
  flags: [inspectFormatFlag],
  run,
};

function* run({ flags, client, host, context }: Invocation): Fiber<number> {
  const format = flags.text('format');
  const template =
    format === '' || format === 'json' ? undefined : parseFormat(format, badTemplateExitCode, 'version');
  const { version: apiVersion } = yield* fetchDaemonFeatures(client);
  const clientInfo = {
    ...clientVersion(client.release),
    ApiVersion: apiVersion,
    Context: currentContext(context, host),
  };
  let server: VersionResponse | undefined;
  let failure = '';
  try {
    server = withEngine(yield* fetchJson<VersionResponse>(client, '/version'));
  } catch (error) {
    failure = failureText(error);
  }
  if (format === '') host.out(clientText(clientInfo) + (server === undefined ? '' : serverText(server)));
  else {
    const value = typed(versionInfo, { Client: clientInfo, Server: server });
    if (template === undefined) host.out(`${encodeJson(toJson(value))}\n`);
    else {
      try {
        host.out(`${execute(template, value)}\n`);
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        host.out(`${error.printed}\n`);
        throw new CommandFailure(failure || error.message);
      }
    }
  }
  if (failure !== '') throw new CommandFailure(failure);
  return 0;
}

/** Builds the `Engine` component from the top-level fields if the response has none. */
function withEngine(response: VersionResponse): VersionResponse {
  const components = response.Components ?? [];
  const engine = components.find(({ Name }) => Name === 'Engine');
  if (engine !== undefined) return { ...response, Components: components.map(withBuildTime) };
  const fallback: VersionComponent = {
    Name: 'Engine',
    Version: response.Version,
    Details: {
      ApiVersion: response.ApiVersion,
      MinAPIVersion: response.MinAPIVersion ?? '',
      GitCommit: response.GitCommit,
      GoVersion: response.GoVersion,
      Os: response.Os,
      Arch: response.Arch,
      BuildTime: response.BuildTime ?? '',
      Experimental: String(response.Experimental ?? false),
    },
  };
  return { ...response, Components: [...components, withBuildTime(fallback)] };
}

function withBuildTime(component: VersionComponent): VersionComponent {
  const { Name, Details: details } = component;
  if (Name !== 'Engine' || details === undefined) return component;
  return { ...component, Details: { ...details, BuildTime: buildTime(details.BuildTime ?? '') } };
}

/** Columns here are wider than in lists. */
function align(lines: readonly string[]): string {
  return `${alignColumns(lines.join('\n'), { minWidth: 20, padding: 1 })}\n`;
}

function clientText(clientInfo: ClientInfo): string {
  const downgraded =
    clientInfo.ApiVersion === clientInfo.DefaultAPIVersion
      ? ''
      : ` (downgraded from ${clientInfo.DefaultAPIVersion})`;
  return align([
    'Client:',
    ` Version:\t${clientInfo.Version}`,
    ` API version:\t${clientInfo.ApiVersion}${downgraded}`,
    ` Go version:\t${clientInfo.GoVersion}`,
    ` Git commit:\t${clientInfo.GitCommit}`,
    ` Built:\t${clientInfo.BuildTime}`,
    ` OS/Arch:\t${clientInfo.Os}/${clientInfo.Arch}`,
    ` Context:\t${clientInfo.Context}`,
  ]);
}

/** Old engines report neither a platform name nor components. */
function serverText({ Platform: platform, Components: components = [] }: ServerVersion): string {
  const name = platform?.Name ?? '';
  const lines = ['', `Server:${name === '' ? '' : ` ${name}`}`];
  for (const { Name, Version, Details = {} } of components) {
    lines.push(` ${Name}:`, `  Version:\t${Version}`);
    if (Name === 'Engine') {
      const detail = (name: string): string => Details[name] ?? '';
      lines.push(
        `  API version:\t${detail('ApiVersion')} (minimum version ${detail('MinAPIVersion')})`,
        `  Go version:\t${detail('GoVersion')}`,
        `  Git commit:\t${detail('GitCommit')}`,
        `  Built:\t${detail('BuildTime')}`,
        `  OS/Arch:\t${detail('Os')}/${detail('Arch')}`,
        `  Experimental:\t${detail('Experimental')}`,
      );
    } else {
      lines.push(...entriesOf(Details).map(([key, value]) => `  ${key}:\t${value}`));
    }
  }
  return align(lines);
}
