// The dependencies of a simulated program: the services that it must reach, by host name and port.

export interface NeededHost {
  readonly name: string;
  readonly port: number;
}

export interface Need extends NeededHost {
  /** Other services that can also satisfy this dependency. */
  readonly others?: readonly NeededHost[];
  /** How many containers of all these services must answer. Default: 1. With 0 the dependency is optional. */
  readonly atLeast?: number;
}

export function hostsOfNeed({ name, port, others = [] }: Need): readonly NeededHost[] {
  return [{ name, port }, ...others];
}
