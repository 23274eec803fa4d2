// The error that ends a tool with a message.

/** Printed after the tool's name. */
export class ToolFailure extends Error {
  override readonly name = 'ToolFailure';
  /** Default: the exit code that the tool uses for errors. */
  readonly status: number | undefined;

  constructor(message: string, status?: number) {
    super(message);
    this.status = status;
  }
}

/** A feature that the real tool may have and this one does not. */
export class UnsupportedFeature extends ToolFailure {
  readonly feature: string;

  constructor(feature: string) {
    super(`${feature} is not supported in swarmlab`);
    this.feature = feature;
  }
}

export function unsupported(feature: string): ToolFailure {
  return new UnsupportedFeature(feature);
}
