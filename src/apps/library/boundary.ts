// Wraps the lab object of `createLab` in a proxy, which calls hooks around each call from the user's code. It also
// gives errors the stack of that call: JavaScript keeps only ten frames, and a method that waits has more of its own.

import { Operator } from '../../lab/api/operator.ts';
import { Rejection, ScenarioFailure } from '../../lab/base/failure.ts';
import { Traffic } from '../../lab/observe/traffic.ts';
import { isRecord } from '../../simulation/model/is-record.ts';

/** The hooks are called only for the outermost call, not for the queries of an invariant or a listener. */
export interface CallHooks {
  /** Wraps the method and each of the other hooks. */
  readonly around: <Result>(action: () => Result) => Result;
  readonly onError: (error: ScenarioFailure | Rejection) => void;
  readonly onEnd: () => void;
  /** Unlike the other hooks, this one is called before each nested call, with the name of the method. */
  readonly onInnerCall: (method: PropertyKey) => void;
}

/** Returns `root` with hooks around its methods, and around the methods of parts such as `lab.at(machine).service`. */
export function withBoundary<Root extends object>(
  root: Root,
  { around, onError, onEnd, onInnerCall }: CallHooks,
): Root {
  let isInside = false;

  const guardedCall = (key: PropertyKey, method: (args: readonly unknown[]) => unknown) =>
    function call(...args: readonly unknown[]): unknown {
      if (isInside) {
        onInnerCall(key);
        return method(args);
      }
      isInside = true;
      try {
        const result = around(() => method(args));
        return result instanceof Operator || result instanceof Traffic ? guardedPart(result) : result;
      } catch (error) {
        if (error instanceof ScenarioFailure || error instanceof Rejection) {
          around(() => onError(error));
          Error.captureStackTrace?.(error, call);
        }
        throw error;
      } finally {
        isInside = false;
        around(onEnd);
      }
    };

  const parts = new WeakMap<object, object>();
  const guardedPart = (part: object): object | undefined => {
    if (!parts.has(part)) parts.set(part, guarded(part));
    return parts.get(part);
  };

  const guarded = <Target extends object>(target: Target): Target => {
    const calls = new WeakMap<object, unknown>();
    return new Proxy(target, {
      get(_, key) {
        const value: unknown = Reflect.get(target, key);
        if (typeof value !== 'function') return isMethodGroup(value) ? guardedPart(value) : value;
        // Do not wrap a mock function, because the test runner has to recognise its own spy.
        if (key === 'constructor' || 'mock' in value) return value;
        if (!calls.has(value))
          calls.set(
            value,
            guardedCall(key, (args) => Reflect.apply(value, target, args)),
          );
        return calls.get(value);
      },
    });
  };

  return guarded(root);
}

function isMethodGroup(value: unknown): value is object {
  const members = isRecord(value) ? Object.values(value) : [];
  return members.length > 0 && members.every((member) => typeof member === 'function');
}
