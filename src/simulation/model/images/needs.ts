// What a program needs from other services.

export interface NeededHost {
  readonly name: string;
  readonly port: number;
}

export interface Need extends NeededHost {
  /** The other services that can meet it. */
  readonly others?: readonly NeededHost[];
  /** How many of their containers must answer. Default: 1. With 0 the need is optional. */
  readonly atLeast?: number;
}

export function hostsOfNeed({ name, port, others = [] }: Need): readonly NeededHost[] {
  return [{ name, port }, ...others];
}
