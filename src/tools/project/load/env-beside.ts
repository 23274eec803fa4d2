// Reads a stack's variables from the env files in its project: `.env`, or else an example such as `.env.example`.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { parseEnvFile } from '../../../simulation/docker/compose/project/env-file.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { expanded } from './env-file.ts';
import { below, folderOf, type ProjectFolder } from './folder.ts';

/** A value that the user has not given, with its source. */
export interface FoundValue {
  readonly value: string;
  /** The env file. Absent if a deploy command sets the value. */
  readonly file?: string;
  /** Whether the value is only an example, which the user is meant to replace. */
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
 * Reads the env files in the folder of a stack file, and in the project folders above it. A nearer file overrides a
 * farther file, and a real file overrides all example files.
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

/**
 * False for an empty value, a placeholder such as `<your domain>`, and a value that an unset variable has cut short,
 * such as `app.` from `app.$DOMAIN`.
 */
export function isFilledIn(value: string): boolean {
  return !/^$|<.*>|^\/path\/to\b|\{\{.*\}\}|^[\w./-]+[.:]$/.test(value);
}

/** Parses an env file, and skips lines that only a shell understands. They are no error: the user did not name it. */
function validAssignments(text: string): ReturnType<typeof parseEnvFile> {
  const parse = (part: string) =>
    attempt(ScenarioFailure, () => parseEnvFile(part, () => new ScenarioFailure('')));
  return parse(text) ?? text.split(/\r?\n/).flatMap((line) => parse(line) ?? []);
}
