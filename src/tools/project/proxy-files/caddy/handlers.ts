// Works out how one site of a Caddyfile handles requests. The result is an ordered list of branches: each
// pairs a set of requests with their handling, and the first branch that matches a request applies.
//
// Caddy sorts the directives, and runs them until one writes a response. A request that enters a `handle`
// block skips the sibling `handle` blocks, but still reaches the other directives after them. So the list is
// built by following each possible path through the directives to its response. For example,
// `handle /a/* { header … }` and `reverse_proxy web` give two branches: `/a/` goes to web, and then `/` does.

import { parseDuration } from '../../../../simulation/model/duration.ts';
import { equalData } from '../../../../simulation/model/equal.ts';
import { type Directive, descendants, named, upstreamHost } from '../directives.ts';
import { type Handling, notUnderstood } from '../types.ts';
import { conditionsOf, narrow, type Scope, splitMatcher } from './matchers.ts';
import { handlerOrder, rewriters, unmodelled } from './table.ts';

export interface Branch {
  readonly scope: Scope;
  readonly handling: Handling;
}

/** A directive with its matcher resolved into `conditions`, such as `[['path', '/a/*']]`. */
interface Step {
  readonly directive: Directive;
  readonly args: readonly string[];
  readonly conditions: readonly (readonly string[])[];
  /** For `handle` and `handle_path`: the parent block. A request enters at most one step of a group. */
  readonly group: object | undefined;
  readonly inner: readonly Step[];
}

const maxBranches = 2_000;

/** Returns undefined if the site has more than `maxBranches` branches. */
export function branchesOf(site: Directive, scope: Scope): readonly Branch[] | undefined {
  const branches: Branch[] = [];
  const follow = (steps: readonly Step[], at: Scope): void => {
    for (const [index, step] of steps.entries()) {
      const { directive, conditions, group, inner } = step;
      const rest = stepsAfter(step, steps.slice(index + 1));
      const handling = handlingOf(step);
      const affectsLaterSteps = inner.length > 0 || group !== undefined || rewriters.includes(directive.name);
      if (handling === undefined && !affectsLaterSteps && !unmodelled.test(directive.name)) continue;
      const parts = narrow(at, conditions, directive);
      for (const part of branches.length > maxBranches ? [] : parts) {
        if (handling === undefined) follow([...inner, ...rest], scopeAfter(part, step));
        else branches.push({ scope: part, handling });
      }
      // The step has matched every request of the scope, so none is left for the later steps.
      if (parts.includes(at)) return;
    }
    // Without a handler, Caddy answers 200 with an empty body.
    branches.push({ scope: at, handling: { hosts: [] } });
  };
  follow(stepsOf(site, []), scope);
  return branches.length > maxBranches ? undefined : branches;
}

/** The steps that a request still runs if it matches `step` and gets no response there. */
function stepsAfter(step: Step, later: readonly Step[]): readonly Step[] {
  const { directive, group, conditions } = step;
  const rest = later.filter((each) => group === undefined || each.group !== group);
  const [next] = later;
  // Caddy merges adjacent steps with equal matchers. So `next` may run although it is a sibling `handle`, or
  // although `handle_path` has stripped the prefix that it matches. In these two cases, insert an `invoke`
  // step, which is not modelled and marks the route as unknown.
  const mayMerge = next !== undefined && equalData(next.conditions, conditions);
  if (!mayMerge || group === undefined || (next.group !== group && directive.name === 'handle')) return rest;
  return [
    { ...step, directive: { ...directive, name: 'invoke' }, conditions: [], inner: [], group: undefined },
    ...rest,
  ];
}

/** Applies the effect of a step that does not respond: a stripped prefix, a rewritten path, or a doubt. */
function scopeAfter(scope: Scope, { directive }: Step): Scope {
  const { name } = directive;
  if (unmodelled.test(name)) return { ...scope, doubt: scope.doubt ?? directive };
  if (rewriters.includes(name)) return { ...scope, isRewritten: true };
  if (name !== 'handle_path') return scope;
  const { matcher } = splitMatcher(directive);
  if (!matcher.endsWith('*')) return { ...scope, isRewritten: true };
  return { ...scope, stripped: scope.stripped + matcher.toLowerCase().replace(/\/?\*$/, '') };
}

function stepsOf(parent: Directive, outer: readonly Directive[]): readonly Step[] {
  const definitions = [...parent.block, ...outer].filter(({ name }) => name.startsWith('@'));
  const steps = parent.block
    .filter(({ name }) => handlerOrder.includes(name))
    .map((directive): Step => {
      const { matcher, args } = splitMatcher(directive);
      const [definition] = named(definitions, matcher);
      const conditions = definition ? conditionsOf(definition) : matcher === '*' ? [] : [['path', matcher]];
      const isHandle = directive.name.startsWith('handle');
      const inner = isHandle || directive.name === 'route' ? stepsOf(directive, definitions) : [];
      return { directive, args, conditions, group: isHandle ? parent : undefined, inner };
    });
  if (parent.name === 'route') return steps;
  // Caddy's comparison is not transitive, so the result depends on the algorithm: Go's stable insertion sort.
  const sorted: Step[] = [];
  for (const step of steps)
    sorted.splice(sorted.findLastIndex((each) => !comesBefore(step, each)) + 1, 0, step);
  return sorted;
}

/**
 * Sorts by `handlerOrder`, then the longer path first if both steps have exactly one, or else a step with a
 * matcher first (caddy: caddyconfig/httpcaddyfile/directives.go, `sortRoutes`).
 */
function comesBefore(one: Step, other: Step): boolean {
  const rankOf = ({ directive }: Step) =>
    handlerOrder.indexOf(directive.name.replace('handle_path', 'handle'));
  if (rankOf(one) !== rankOf(other)) return rankOf(one) < rankOf(other);
  const [a = '', b = ''] = [one, other].map(({ conditions }) => {
    const paths = conditions.find(([kind]) => kind === 'path')?.slice(1) ?? [];
    return paths.length === 1 ? paths[0] : '';
  });
  if (a === '' || b === '') return one.conditions.length > 0 && other.conditions.length === 0;
  const [first, second] = [a.replace(/\*$/, ''), b.replace(/\*$/, '')];
  if (first === second) return a.length < b.length;
  return first.length === second.length ? first < second : first.length > second.length;
}

/** Returns undefined for a directive that writes no response. */
function handlingOf({ directive, args }: Step): Handling | undefined {
  const { name, place } = directive;
  const status = Number(args.findLast((word) => /^\d{3}$/.test(word)));
  switch (name) {
    case 'reverse_proxy':
    case 'php_fastcgi':
      return proxyHandling(directive, args);
    case 'file_server':
    case 'metrics':
      return { hosts: [] };
    case 'respond':
      return { hosts: [], status: status || 200 };
    case 'abort':
      return { hosts: [], status: 444 };
    case 'error':
      return { hosts: [], status: status || 500, doubt: notUnderstood(directive) };
    case 'redir': {
      const redirect = { hosts: [], status: status || (args[1] === 'permanent' ? 301 : 302) };
      return args[0] === 'https://{host}{uri}'
        ? { ...redirect, redirectsTo: 443 }
        : { ...redirect, doubt: `${place} redirects the request` };
    }
    default:
      return undefined;
  }
}

function proxyHandling(directive: Directive, args: readonly string[]): Handling {
  const targets = [...args, ...named(directive.block, 'to').flatMap((each) => each.args)];
  const hosts = targets.flatMap((target) => (target.includes('{') ? [] : (upstreamHost(target) ?? [])));
  if (hosts.length === 0 || hosts.length < targets.length)
    return { hosts: [], doubt: notUnderstood(directive) };
  const unclear = directive.block.find(({ name }) => unmodelled.test(name));
  const [timeout = ''] = named(descendants(directive.block), 'dial_timeout')[0]?.args ?? [];
  return {
    hosts: [...new Set(hosts)],
    ...(/^\d+(?:ms|s|m)$/.test(timeout) && { connectTimeout: parseDuration(timeout) }),
    ...(unclear && { doubt: notUnderstood(unclear) }),
  };
}
