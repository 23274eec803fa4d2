// Finds the variables that need a stand-in for each stack. With one value, two sites or two folders would become one.

import { groupsOf } from '../../../lab/base/groups.ts';
import { expanded } from './env-file.ts';
import type { OpenStack } from './stack-file.ts';
import { settingBefore, type Use, usesIn } from './variable-uses.ts';

/**
 * @param isExample whether a value is only an example, which the user replaces
 * @returns their names, by the name of the stack
 */
export function ownVariables(
  stacks: readonly OpenStack[],
  isExample: (stack: string, name: string) => boolean,
): ReadonlyMap<string, readonly string[]> {
  const claims = stacks.flatMap(({ stack, contents, variables, unset }) =>
    [...usesIn(contents).uses].flatMap(([name, uses]) => {
      const isUnset = unset.some((each) => each.name === name);
      if (!isUnset && !isExample(stack, name)) return [];
      return uses.flatMap((use) => {
        const written = siteOf(name, use) ?? (isUnset ? sourceOf(name, use) : undefined);
        return written === undefined ? [] : { stack, name, written, value: expanded(written, variables) };
      });
    }),
  );
  const clashing = groupsOf(claims, ({ value }) => value)
    .filter(([first, ...others]) =>
      others.some((each) => each.stack !== first.stack || each.written !== first.written),
    )
    .flat();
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
  if (!/^(?:traefik\.\S*\.rule|caddy(?:_\d+)?|VIRTUAL_HOST)=/.test(before)) return undefined;
  const [start] = /(?:[\w.-]|\$\{[^}]*\})*$/.exec(before) ?? [];
  const [end] = /^(?:[\w.-]|\$\{[^}]*\})*/.exec(use.after) ?? [];
  const [path = ''] = /Path\w*\(.*?\)/.exec(use.after) ?? [];
  return `${start}\${${name}}${end}${path}`;
}

/** The source of a mount that starts with a variable. */
function sourceOf(name: string, { path, before, after }: Use): string | undefined {
  const isSource = /^services\..*\.volumes(?:\.source)?$|^volumes\..*\.device$/.test(path.join('.'));
  return isSource && before === '' ? `\${${name}}${after.replace(/:.*/, '')}` : undefined;
}
