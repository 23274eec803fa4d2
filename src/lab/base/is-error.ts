/**
 * Also true for an error of another realm. In Jest's sandbox, those of Node's own modules are no `instanceof
 * Error`.
 */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]';
}
