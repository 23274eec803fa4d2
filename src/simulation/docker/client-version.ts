// The version of this client, which is that of the engine on its machine.

import { newestEngine, type Release } from '../model/engine-versions.ts';

export type ClientVersion = Readonly<
  Record<'Version' | 'DefaultAPIVersion' | 'GitCommit' | 'GoVersion' | 'Os' | 'Arch' | 'BuildTime', string>
>;

export function clientVersion({ version, api, build }: Release): ClientVersion {
  return {
    Version: version,
    DefaultAPIVersion: api.newest,
    GitCommit: build.client.commit,
    GoVersion: build.go,
    Os: 'linux',
    Arch: 'amd64',
    BuildTime: build.client.time,
  };
}

/** The message for an option of a later release, which a real client would take for a typing mistake. */
export function needsRelease(option: string, release: string): string {
  return `${option} needs Docker ${release} or later: start the swarm with --engine ${newestEngine.split('.')[0]}`;
}
