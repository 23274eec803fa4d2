// The error that ends a tool with a message.

import { type Omission, omissionText } from '../model/not-simulated.ts';

/** Printed after the tool's name. */
export class ToolFailure extends Error {
  override readonly name = 'ToolFailure';
  /** Default: the exit code that the tool uses for errors. */
  readonly status: number | undefined;
  /** Set if the real tool may not fail here. */
  readonly omission: Omission | undefined;

  constructor(message: string, status?: number, omission?: Omission) {
    super(message);
    this.omission = omission;
    this.status = status;
  }
}

/** A feature that the real tool may have and this one does not. */
export class UnsupportedFeature extends ToolFailure {
  readonly feature: string;

  constructor(feature: string) {
    const what = `${feature} is not supported in swarmlab`;
    super(what, undefined, { what });
    this.feature = feature;
  }
}

/** The failure of a tool that is asked for something that is not simulated. */
export function refusal(what: string, remedy?: string): ToolFailure {
  const omission = { what, ...(remedy !== undefined && { remedy }) };
  return new ToolFailure(omissionText(omission), undefined, omission);
}

export function unsupported(feature: string): ToolFailure {
  return new UnsupportedFeature(feature);
}
