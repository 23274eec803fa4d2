// Request errors: an HTTP status and the message that clients print. Errors from managers include their gRPC
// code.

import type { CallError } from '../model/messages.ts';
import { type Omission, omissionText } from '../model/not-simulated.ts';

/** Ends a request with an error status and message. */
export class RequestFailure extends Error {
  override readonly name = 'RequestFailure';
  /** 400 or more. */
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** The rejection of a malformed request. */
export function invalid(message: string): RequestFailure {
  return new RequestFailure(400, message);
}

/** An error returned by a manager, formatted as a gRPC error (R-R206). */
export function managerFailure({ code, message }: CallError): RequestFailure {
  return new RequestFailure(statusOf(code), `rpc error: code = ${code} desc = ${message}`);
}

/** An error raised by the engine itself. The nearest gRPC code selects the status. */
export function engineFailure({ code, message }: CallError): RequestFailure {
  return new RequestFailure(statusOf(code), message);
}

/** Maps a gRPC code to an HTTP status (R-R207). */
function statusOf(code: CallError['code']): number {
  switch (code) {
    case 'InvalidArgument':
    case 'FailedPrecondition':
      return 400;
    case 'Unauthenticated':
      return 401;
    case 'PermissionDenied':
      return 403;
    case 'NotFound':
      return 404;
    case 'AlreadyExists':
      return 409;
    case 'Unimplemented':
      return 501;
    case 'Unavailable':
      return 503;
    default:
      return 500;
  }
}

/** The refusal of a request that a real engine would serve. */
export class NotSimulatedRequest extends RequestFailure {
  readonly omission: Omission;

  constructor(what: string, remedy?: string, status = 501) {
    const omission = { what, ...(remedy !== undefined && { remedy }) };
    super(status, omissionText(omission, ': '));
    this.omission = omission;
  }
}

/** The refusal of an option that would change what happens, but is not simulated. */
export function notSimulatedOption(option: string): RequestFailure {
  return new NotSimulatedRequest(`${option} is not simulated`, 'leave the option out');
}
