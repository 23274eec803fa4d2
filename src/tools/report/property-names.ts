// One name for properties that differ only in their service, such as `{api, web}.running >= 1`.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { distinctBy, groupsOf } from '../../lab/base/groups.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { attempt } from '../../simulation/model/failure.ts';

const maxServices = 8;

export interface NamedProperties<T> {
  readonly name: string;
  readonly members: readonly T[];
}

export function namedTogether<T extends { readonly property: string }>(
  all: readonly T[],
): readonly NamedProperties<T>[] {
  const distinct = distinctBy(all, ({ property }) => property);
  const split = distinct.map((member) => ({ member, ...aroundService(member.property) }));
  return groupsOf(split, ({ before, after }) => [before, after])
    .flatMap((alike) => groupsOf(alike, (each) => Math.floor(alike.indexOf(each) / maxServices)))
    .map((alike) => {
      const [{ member, before, after }] = alike;
      const services = alike.map(({ service }) => service).join(', ');
      return {
        name: alike.length === 1 ? member.property : `${before}{${services}}${after}`,
        members: alike.map((each) => each.member),
      };
    });
}

/** Splits a property at the service that its parser finds. The name of a condition in TypeScript has none. */
function aroundService(text: string): Readonly<Record<'before' | 'service' | 'after', string>> {
  const condition = attempt(ScenarioFailure, () => parseProperty(text))?.condition;
  const service = condition !== undefined && 'service' in condition ? (condition.service ?? '') : '';
  const start = [' ', '.'].map((end) => ` ${text} `.indexOf(` ${service}${end}`)).find((at) => at >= 0);
  if (service === '' || start === undefined) return { before: text, service: '', after: '' };
  return { before: text.slice(0, start), service, after: text.slice(start + service.length) };
}
