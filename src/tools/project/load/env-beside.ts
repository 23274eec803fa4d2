// The files of variables that belong to a stack in a folder: `.env`, or else its example.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { parseEnvFile } from '../../../simulation/docker/compose/project/env-file.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { expanded } from './env-file.ts';
import { below, folderOf, type ProjectFolder } from './folder.ts';

/** A value that the user has not given, with its source. */
export interface FoundValue {
  readonly value: string;
  /** The file of variables. Absent for a value from a command. */
  readonly file?: string;
  /** Whether the user is meant to replace it. */
  readonly isExample: boolean;
}

const exampleName =
  /^(?:(?:example|sample|template)\.env|\.?env[._-](?:example|sample|template|tmpl|tpl|dist|defaults?))$/i;

/** The file that an example is copied to, such as `app/.env` for `app/.env.example`. */
export function originalOf(example: string): string | undefined {
  const folder = folderOf(example);
  if (exampleName.test(example.slice(folder.length).replace('/', ''))) return below(folder, '.env');
  return /^(.*env[^/]*)[._-](?:example|sample|template|dist)$/i.exec(example)?.[1];
}

/**
 * From the folder of a stack file, and those above it in the project. A nearer file overrides the others, and a
 * real one all examples.
 */
export function valuesBeside(
  folder: ProjectFolder,
  path: string,
  stack: string,
): ReadonlyMap<string, FoundValue> {
  // Portainer keeps the variables of a stack in `stack.env`.
  const names = ['stack.env', '.env', `${stack}.env`];
  const steps = path.split('/');
  const wanted = steps
    .map((_, i) => steps.slice(0, i).join('/'))
    .flatMap((each) => names.map((name) => below(each, name)));
  const real = wanted.filter((each) => folder.paths.includes(each));
  const examples = wanted
    .filter((each) => !real.includes(each))
    .flatMap((each) => folder.paths.find((other) => originalOf(other) === each) ?? []);
  const found = new Map<string, FoundValue>();
  for (const file of [...examples, ...real]) {
    const variables = new Map([...found].map(([name, { value }]) => [name, value]));
    for (const [name, value] of readValues(folder.text(file) ?? '', variables))
      if (isFilledIn(value)) found.set(name, { value, file, isExample: examples.includes(file) });
  }
  return found;
}

/** @param known the variables that values may refer to */
export function readValues(text: string, known: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const { name, value, isLiteral } of validAssignments(text))
    values.set(name, isLiteral ? value : expanded(value, new Map([...known, ...values])));
  return values;
}

/** False for nothing, for `<your domain>`, and for what an unset variable leaves of `app.$DOMAIN` or `app:$TAG`. */
export function isFilledIn(value: string): boolean {
  return !/^$|<.*>|^\/path\/to\b|\{\{.*\}\}|^[\w./-]+[.:]$/.test(value);
}

/** Nobody has named the file, so a line that only a shell understands is passed over. */
function validAssignments(text: string): ReturnType<typeof parseEnvFile> {
  const parse = (part: string) =>
    attempt(ScenarioFailure, () => parseEnvFile(part, () => new ScenarioFailure('')));
  return parse(text) ?? text.split(/\r?\n/).flatMap((line) => parse(line) ?? []);
}
