// The stack files as the user wrote them, before docker interpolates and merges them.

import { mappingAt, stringAt, stringsAt } from '../../../simulation/docker/compose/read.ts';
import { isMapping, isSequence, type Mapping } from '../../../simulation/docker/compose/value.ts';

export interface Source {
  /** As the user named it. Absent for a text that is not in a file. */
  readonly path?: string;
  readonly text: string;
}

/** The keys of a top-level section, such as `networks`, in the order of the files. */
export function namesIn(contents: readonly Mapping[], section: string): readonly string[] {
  return [...new Set(contents.flatMap((content) => [...(mappingAt(content, section)?.keys() ?? [])]))];
}

/** What each file says about a service, the last file first, because it overrides the others. */
export function definitionsOf(contents: readonly Mapping[], service: string): readonly Mapping[] {
  return contents
    .flatMap((content) => mappingAt(mappingAt(content, 'services') ?? new Map(), service) ?? [])
    .reverse();
}

export function writtenImage(contents: readonly Mapping[], service: string): string {
  return (
    definitionsOf(contents, service)
      .map((definition) => stringAt(definition, 'image'))
      .find((image) => image !== '') ?? ''
  );
}

export function writtenSource(
  contents: readonly Mapping[],
  service: string,
  target: string,
): string | undefined {
  const lists = definitionsOf(contents, service).map((definition) => definition.get('volumes'));
  for (const mount of lists.filter(isSequence).flat()) {
    if (isMapping(mount) && stringAt(mount, 'target') === target) return stringAt(mount, 'source');
    if (typeof mount !== 'string') continue;
    const end = `${mount}:`.indexOf(`:${target}:`);
    if (end > 0) return mount.slice(0, end);
  }
  return undefined;
}

/** Empty unless the health test is written as a list. */
export function writtenTest(contents: readonly Mapping[], service: string): readonly string[] {
  const checks = definitionsOf(contents, service).flatMap((each) => mappingAt(each, 'healthcheck') ?? []);
  const check = checks.find((each) => each.has('test'));
  return check && isSequence(check.get('test')) ? stringsAt(check, 'test') : [];
}

/** The variable that gives the number of replicas, if one does. */
export function replicasVariable(contents: readonly Mapping[], service: string): string | undefined {
  const [replicas] = definitionsOf(contents, service).flatMap(
    (each) => mappingAt(each, 'deploy')?.get('replicas') ?? [],
  );
  return /\$\{?(\w+)/.exec(String(replicas))?.[1];
}
