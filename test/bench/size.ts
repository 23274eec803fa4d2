// With `--small`, a benchmark only shows that it still runs, and its figures mean nothing.

import process from 'node:process';

export const isSmall: boolean = process.argv.includes('--small');

export function sized<T>(full: T, small: T): T {
  return isSmall ? small : full;
}
