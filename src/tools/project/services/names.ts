// The names of a project's services.

import { untagged } from '../../../simulation/model/images/image.ts';
import type { OpenStack } from '../load/stack-file.ts';
import { namesIn } from '../load/written.ts';

export interface ServiceNames {
  /** The name in reports: `key` in a project of one stack, and otherwise `fullName`. */
  readonly name: string;
  /** The name in the stack file. */
  readonly key: string;
  /** The name in the swarm, such as `shop_web`. */
  readonly fullName: string;
}

export type NamedService = ServiceNames & { readonly stack?: OpenStack };

/** The names of all services of the stacks, in the order of the files. */
export function serviceNamesIn(stacks: readonly OpenStack[]): readonly NamedService[] {
  const areSeveral = stacks.filter(({ isAssumed }) => !isAssumed).length > 1;
  return stacks.flatMap((stack) =>
    namesIn(stack.contents, 'services').map((key) => {
      const fullName = `${stack.stack}_${key}`;
      return { name: areSeveral && !stack.isAssumed ? fullName : key, key, fullName, stack };
    }),
  );
}

/** Finds a service by a name that the user gives, who may leave out the stack if only one stack has such a service. */
export function serviceCalled<S extends ServiceNames>(wanted: string, all: readonly S[]): S | undefined {
  const [only, other] = all.filter(({ key }) => key === wanted);
  return (
    all.find(({ name }) => name === wanted) ??
    all.find(({ fullName }) => fullName === wanted) ??
    (other === undefined ? only : undefined)
  );
}

/** The unset variable, such as `${IMAGE}`, whose placeholder is the image's name. Settings may name the image by it. */
export function imageVariableOf(image: string, stacks: readonly OpenStack[]): string | undefined {
  const variable = stacks.flatMap(({ unset }) => unset).find(({ standIn }) => standIn === untagged(image));
  return variable && `\${${variable.name}}`;
}
