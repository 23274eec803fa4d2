/**
 * Like `instanceof Error`, but also true for an error from another realm. In Jest's sandbox, the errors of Node's own
 * modules fail the `instanceof` test.
 */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
}
