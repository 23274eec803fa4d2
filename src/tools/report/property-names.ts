// One name for properties that differ only in their service, such as `{api, web}.running >= 1`.

import { groupsOf } from '../../lab/base/groups.ts';

/** The service with which a user's property begins, after its operator. */
const subject = /^((?:\w+ )?)([\w.:/*-]+)((?:\.running|\.success| responds| keeps its data)\b.*)$/;

const maxServices = 8;

export interface NamedProperties<T> {
  readonly name: string;
  readonly members: readonly T[];
}

export function namedTogether<T extends { readonly property: string }>(
  all: readonly T[],
): readonly NamedProperties<T>[] {
  const distinct = groupsOf(all, ({ property }) => property).map(([first]) => first);
  return groupsOf(distinct, ({ property }) => property.replace(subject, '$1$3'))
    .flatMap((alike) => groupsOf(alike, (each) => Math.floor(alike.indexOf(each) / maxServices)))
    .map((members) => {
      const [{ property }] = members;
      const services = members.map((each) => each.property.replace(subject, '$2')).join(', ');
      return {
        name: members.length === 1 ? property : property.replace(subject, `$1{${services}}$3`),
        members,
      };
    });
}
