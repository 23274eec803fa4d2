// The engine's version and the API versions it supports.

import { isOlder, type Release, releaseOf } from '../model/engine-versions.ts';
import { goArchitecture } from '../model/images/platforms.ts';
import { versionResponse } from './api/info.ts';
import type { VersionResponse } from './api.ts';
import { invalid } from './failure.ts';
import { configOf, type Engine } from './node.ts';
import { type Reply, typedJson } from './route.ts';

export const kernelVersion = '6.8.0-60-generic';

export function engineRelease(engine: Engine): Release {
  return releaseOf(configOf(engine).description.engineVersion);
}

/** @throws RequestFailure 400 for a version that is too new or too old */
export function checkVersion(version: string, { api }: Release): void {
  if (isOlder(version, api.oldest)) {
    throw invalid(
      `client version ${version} is too old. Minimum supported API version is ${api.oldest}, please upgrade your client to a newer version`,
    );
  }
  if (isOlder(api.newest, version)) {
    throw invalid(`client version ${version} is too new. Maximum supported API version is ${api.newest}`);
  }
}

/** `GET /version` */
export function getVersion(engine: Engine): Reply {
  const { platform } = configOf(engine).description;
  const { version: engineVersion, api, build } = engineRelease(engine);
  const details = {
    ApiVersion: api.newest,
    Arch: goArchitecture(platform.architecture),
    BuildTime: build.daemon.time,
    Experimental: 'false',
    GitCommit: build.daemon.commit,
    GoVersion: build.go,
    KernelVersion: kernelVersion,
    MinAPIVersion: api.oldest,
    Os: platform.os,
  };
  const version: VersionResponse = {
    Platform: { Name: 'swarmlab' },
    Components: [{ Name: 'Engine', Version: engineVersion, Details: details }],
    Version: engineVersion,
    ApiVersion: api.newest,
    MinAPIVersion: api.oldest,
    GitCommit: build.daemon.commit,
    GoVersion: build.go,
    Os: platform.os,
    Arch: details.Arch,
    KernelVersion: kernelVersion,
    BuildTime: build.daemon.time,
  };
  return typedJson(versionResponse, version);
}
