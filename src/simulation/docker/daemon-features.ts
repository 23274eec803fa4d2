// Daemon features as reported by `/_ping`: API version, experimental mode, swarm status and OS.

/** Determines the API version of requests, and which commands and flags appear in help. */
export interface DaemonFeatures {
  readonly version: string;
  readonly experimental: boolean;
  /** The `Swarm` header of the ping response; undefined if missing. */
  readonly swarm: string | undefined;
  /** The daemon's OS type, such as `linux`; undefined if unknown. */
  readonly osType: string | undefined;
}
