// An `ErrorFact` describes the error of a `lab` command as data. Error messages are always English, because scripts
// rely on them, so a terminal or a lesson in another language builds its own text from the fact.

/** Describes the valid values: by an example, a list of choices or a range. */
export type Expectation =
  | { readonly example: string }
  | { readonly choices: readonly string[] }
  | { readonly min: string; readonly max: string };

/** The kinds of fact whose only data is the name of one machine, service, network or flag. */
type NameFactKind =
  | 'no sender'
  | 'no route'
  | 'no manager'
  | 'no engine'
  | 'no overlay'
  | 'machine down'
  | 'machine on'
  | 'machine frozen'
  | 'name taken'
  | 'named twice'
  | 'is leader'
  | 'cannot lead'
  | 'cannot join'
  | 'service from outside'
  | 'why-not without task'
  | 'flag without value';

export interface UnknownName {
  readonly kind: 'no machine' | 'no service' | 'no load balancer';
  readonly name: string;
  readonly known: readonly string[];
}

export type ErrorFact =
  | { readonly kind: NameFactKind; readonly name: string }
  | {
      readonly kind: 'no leader' | 'no state' | 'no property' | 'no measure' | 'no link setting' | 'exercise';
    }
  | { readonly kind: 'requests failed'; readonly to: string; readonly failed: number; readonly max: number }
  | { readonly kind: 'no volume'; readonly host: string; readonly volume: string; readonly key?: string }
  | { readonly kind: 'no container'; readonly host: string; readonly service: string }
  | UnknownName
  | {
      readonly kind: 'unknown command' | 'unknown flag';
      readonly name: string;
      readonly meant: string | undefined;
    }
  | {
      readonly kind: 'too few arguments' | 'too many arguments';
      readonly limit: number;
      readonly count: number;
    }
  | { readonly kind: 'flags conflict' | 'flag requires'; readonly flag: string; readonly other: string }
  | {
      readonly kind: 'invalid value';
      readonly value: string;
      /** The flag that has the value, with its dashes. */
      readonly flag?: string | undefined;
      readonly expected?: Expectation | undefined;
    }
  | { readonly kind: 'malformed condition'; readonly condition: string }
  /** `details` is the English message, which has the time and what was found. */
  | { readonly kind: 'unmet condition'; readonly condition: string; readonly details: string }
  /** `details` is the message of the operating system. */
  | { readonly kind: 'file error'; readonly details: string };

/** @param what the name of the value in the English message, which may be a flag */
export function invalidValue(what: string, value: string, expected?: Expectation): ErrorFact {
  return { kind: 'invalid value', flag: what.startsWith('--') ? what : undefined, value, expected };
}

const facts = new WeakMap<Error, ErrorFact>();

export function withFact<E extends Error>(error: E, fact: ErrorFact | undefined): E {
  if (fact !== undefined) facts.set(error, fact);
  return error;
}

export function factOf(error: Error): ErrorFact | undefined {
  return facts.get(error);
}
