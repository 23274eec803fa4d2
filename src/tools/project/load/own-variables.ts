// Finds the variables that need a different stand-in (an invented value) in each stack. For example, if two stacks
// route `Host(${DOMAIN})` and `DOMAIN` is unset, one shared value would give both sites the same host name. The same
// goes for the names of routers, host folders and networks.

import { groupsOf } from '../../../lab/base/groups.ts';
import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { withoutRequirements } from './commands/copy.ts';
import { expanded } from './env-file.ts';
import type { OpenStack } from './stack-file.ts';
import { isInSite, settingBefore, type Use, usesIn } from './variable-uses.ts';

/** A name that contains a variable, and that only one owner can have. */
interface Claim {
  /** Before interpolation. */
  readonly written: string;
  readonly owner: string;
}

/**
 * @param isExample whether a variable's value is only an example, which the user replaces
 * @returns the names of the variables, by stack name
 */
export function ownVariables(
  stacks: readonly OpenStack[],
  isExample: (stack: string, name: string) => boolean,
): ReadonlyMap<string, readonly string[]> {
  const claims = stacks.flatMap((open) => {
    const { stack, contents, variables, unset } = open;
    return [...usesIn(contents).uses].flatMap(([name, uses]) => {
      const isUnset = unset.some((each) => each.name === name);
      if (!isUnset && !isExample(stack, name)) return [];
      // Stacks find each other through external objects, so a variable in such a name probably has one value.
      const isShared = uses.some((use) => ownershipAt(use, open) === 'external');
      return uses.flatMap((use) => {
        const written = siteOf(name, use) ?? (isUnset ? resourceOf(name, use, open, isShared) : undefined);
        const claim =
          written === undefined
            ? traefikClaim(name, use, uses, stack)
            : { written, owner: `${stack} ${written}` };
        if (claim === undefined) return [];
        const value = expanded(withoutRequirements(claim.written), variables);
        return { stack, name, isShared, owner: claim.owner, value };
      });
    });
  });
  const clashing = groupsOf(claims, ({ value }) => value)
    .filter(([first, ...others]) => others.some(({ owner }) => owner !== first.owner))
    .flatMap((same) => same.filter(({ isShared }) => !isShared || same.every((each) => each.isShared)));
  return new Map(
    groupsOf(clashing, ({ stack }) => stack).map((own) => [
      own[0].stack,
      [...new Set(own.map(({ name }) => name))],
    ]),
  );
}

/** The host name around a variable, with the path of its rule. */
function siteOf(name: string, use: Use): string | undefined {
  const before = settingBefore(use);
  if (!isInSite(use)) return undefined;
  const [start] = /(?:[\w.-]|\$\{[^}]*\})*$/.exec(before) ?? [];
  const [end] = /^(?:[\w.-]|\$\{[^}]*\})*/.exec(use.after) ?? [];
  const [path = ''] = /Path\w*\(.*?\)/.exec(use.after) ?? [];
  return `${start}\${${name}}${end}${path}`;
}

/** The name of a Traefik router, service or middleware. Stacks may repeat a middleware with the same definition. */
function traefikClaim(name: string, use: Use, uses: readonly Use[], stack: string): Claim | undefined {
  const before = settingBefore(use);
  const match =
    /^traefik\.(?:\w+\.(?:routers|services|(middlewares))\.|backend=)(?:\$\{[^}]*\}|[\w$-])*$/i.exec(before);
  if (match === null) return undefined;
  const [end] = /^(?:\$\{[^}]*\}|[\w$-])*/.exec(use.after) ?? [];
  const definition = uses.filter((each) => each.before === use.before).map(({ after }) => after);
  return {
    written: `${before}\${${name}}${end}`,
    owner: match[1] === undefined ? stack : definition.join('\n'),
  };
}

/** The host path of a mount, or the name of a network, volume, config or secret that the stack creates. */
function resourceOf(name: string, use: Use, stack: OpenStack, isShared: boolean): string | undefined {
  const { path, before, after } = use;
  const isMount = /^services\..*\.volumes(?:\.source)?$|^volumes\..*\.device$/.test(path.join('.'));
  if (isMount && (before === '' || (!isShared && /^\/[^:]*$/.test(before))))
    return `${before}\${${name}}${after.replace(/:.*/, '')}`;
  return ownershipAt(use, stack) === 'own' ? `${path[0]} ${before}\${${name}}${after}` : undefined;
}

/** Undefined unless the variable is in the `name` of a network, volume, config or secret. */
function ownershipAt({ path }: Use, { config }: OpenStack): 'own' | 'external' | undefined {
  const section = (['networks', 'volumes', 'configs', 'secrets'] as const).find((each) => each === path[0]);
  const object = section && config[section].get(path[1] ?? '');
  if (object === undefined || path.at(-1) !== 'name') return undefined;
  return isExternal(object) ? 'external' : 'own';
}
