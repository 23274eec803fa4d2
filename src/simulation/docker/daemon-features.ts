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

/** Compares versions such as `1.9` and `1.41`. */
export function isOlder(version: string, than: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [thanMajor = 0, thanMinor = 0] = than.split('.').map(Number);
  return major < thanMajor || (major === thanMajor && minor < thanMinor);
}
