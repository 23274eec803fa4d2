// The Go types behind `docker info` and `docker version`: client structs that wrap the engine's responses.

import { info, versionResponse } from '../../engine/api/info.ts';
import { any, bool, embedded, optional, pointer, slice, struct, text } from '../../engine/api/schema.ts';

const clientPlatform = pointer(struct('struct { Name string }', { Name: text }));

const clientVersion = struct('system.clientVersion', {
  Platform: optional(clientPlatform),
  Version: optional(text),
  ApiVersion: optional(text, 'APIVersion'),
  DefaultAPIVersion: optional(text),
  GitCommit: optional(text),
  GoVersion: optional(text),
  Os: optional(text),
  Arch: optional(text),
  BuildTime: optional(text),
  Context: text,
});

const clientInfo = struct('system.clientInfo', {
  Debug: bool,
  clientVersion: embedded(clientVersion),
  Plugins: slice(any),
  Warnings: slice(text),
});

/** The client-only part of `docker info`. */
export const clientOnlyInfo = struct('system.sparseInfo', { ClientInfo: pointer(clientInfo) });

/** The full `docker info`: engine and client. */
export const dockerInfo = struct('system.dockerInfo', {
  Info: embedded(info),
  ServerErrors: optional(slice(text)),
  ClientInfo: pointer(clientInfo),
  ClientErrors: optional(slice(text)),
});

export const versionInfo = struct('system.versionInfo', {
  Client: clientVersion,
  Server: pointer(versionResponse),
});
