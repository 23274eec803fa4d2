// Finds out whether a predicate of fast-check returns the result of a call. fast-check fails such a test as "returning
// false", and offers no hook for its error. Only the stack and the user's source show that mistake.

/** The frame of a user's function, and below it the frame in which fast-check calls a predicate. */
const calledByProperty =
  /^.*\n\s+at (?:.*? \()?(.+?):(\d+):(\d+)\)?\n\s+at (?:Async)?Property\.predicate \(.*fast-check/;

/**
 * @param method a method without arguments that is running now
 * @returns false if that is not certain, such as after an `await` or in a browser
 */
export function isResultOfPredicate(method: () => unknown): boolean {
  if (globalThis.process?.getBuiltinModule === undefined) return false;
  const call = new Error();
  Error.captureStackTrace(call, method);
  const [, file, line, column] = calledByProperty.exec(call.stack ?? '') ?? [];
  if (file === undefined) return false;
  // Not imported, so that the main entry also runs in a browser.
  const { existsSync, readFileSync } = process.getBuiltinModule('node:fs');
  const path = file.startsWith('file:') ? new URL(file) : file;
  if (!existsSync(path)) return false;
  const source = readFileSync(path, 'utf8');
  const linesBefore = source.split('\n', Number(line) - 1);
  const offset = linesBefore.reduce((sum, { length }) => sum + length + 1, Number(column) - 1);
  return (
    /(?:=>\s*|\breturn +)[\w$]+(?:\([^()]*\))?\.$/.test(source.slice(0, offset).slice(-200)) &&
    /^\w+\(\)\s*[;,)}]/.test(source.slice(offset))
  );
}
