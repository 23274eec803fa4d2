// A script or a stack file as the workload of an exported test.

import { quoted } from '../../lab/base/shell-words.ts';
import { listOf } from '../../lab/base/wording.ts';
import { mappingsAt, stringAt } from '../../simulation/docker/compose/read.ts';
import { isIn } from '../../simulation/model/images/known-images.ts';
import { inEnglish } from '../project/catalogue/message.ts';
import { externalsOf } from '../project/cluster/externals.ts';
import { folder, type OpenStack, openStack, sourcesOf } from '../project/load/stack-file.ts';
import { type Project, stackFilesOf } from '../project/project.ts';
import { auditScript, guardLines, lineText, refusalOf, type Script } from './guards.ts';
import { declaration } from './words.ts';

/** What can be exported. */
export type Exportable =
  | ({ readonly kind: 'script' } & Script)
  | { readonly kind: 'stack'; readonly stacks: Project['stacks'] };

export interface ExportedWorkload {
  readonly text: string;
  /** The `lab` commands that the export has added. */
  readonly labCalls: readonly (readonly string[])[];
  /** What is not carried over, or is needed. */
  readonly notes: readonly string[];
  /** The declarations of its scratch folder. */
  readonly guards: readonly string[];
  readonly unsafeLines: readonly string[];
  readonly usesSsh: boolean;
}

/** A here-document that keeps a text as it is. */
export function hereDocument(command: string, text: string, name: string): string {
  let end = `END_OF_${name}`;
  while (text.includes(end)) end += '_';
  return `${command} <<'${end}'\n${text.replace(/\r\n?/g, '\n').replace(/\n*$/, '\n')}${end}`;
}

/** @throws ScenarioFailure if a line is not known to be safe */
export function scriptWorkload(
  script: Script,
  machines: readonly string[],
  { name, allowsUnsafe }: { readonly name: string; readonly allowsUnsafe?: boolean },
): ExportedWorkload {
  const { text } = script;
  const audit = auditScript(name, script, machines);
  const { commands, unsafeLines, hiddenVariables } = audit;
  if (unsafeLines.length > 0 && !allowsUnsafe) throw refusalOf(unsafeLines);
  const hidden = `the workload does not get ${listOf([...hiddenVariables], hiddenVariables.size)} from your environment, as in swarmlab`;
  const notes = [
    [
      /--with-registry-auth/,
      'the workload does not have your logins: for a private registry, it must call `docker login`',
    ],
    [/\bsudo\b/, 'on this computer, `sudo` runs its command without privileges'],
    [/(?<![\w.])\/lab\b/, 'there is no folder /lab: give paths relative to the folder of the script'],
    [
      /^\s*(?:source|\.|bash|sh) +\S|(?:^|[\s(;])\.\/\S+\.sh\b/m,
      'the scripts that the workload calls keep their names of machines',
    ],
    [/\bssh\b/, 'what the workload does over ssh is not repaired'],
    [
      /(?:\b(?:if|while|until)|!) +lab expect|lab expect.*(?:&&|\|\|)/,
      'a failed `lab expect` fails the test even where the workload tests its status',
    ],
  ] as const;
  return {
    text,
    labCalls: [],
    notes: [
      ...notes.flatMap(([pattern, note]) => (pattern.test(text) ? note : [])),
      ...(commands.has('git') ? ['the workload has no git repository, as in swarmlab'] : []),
      ...[...audit.files.windowsScripts].map(
        (path) => `the copy of ${path} has LF line endings and no byte order mark, as swarmlab reads it`,
      ),
      ...(hiddenVariables.size > 0 ? [hidden] : []),
    ],
    guards: guardLines(name, audit),
    unsafeLines: unsafeLines.map(lineText),
    usesSsh: commands.has('ssh') || /\bssh\b/.test(text),
  };
}

/** The values of variables and the files that the stack refers to may be secret, so they stay out of the script. */
export function stackWorkload(files: Project['stacks'], properties: readonly string[]): ExportedWorkload {
  const stacks = stackFilesOf({ stacks: files }).map(openStack);
  const variables = [...new Set(files.flatMap(({ env }) => env.map(([name]) => name)))];
  const unset = new Set(stacks.flatMap((stack) => stack.unset.map(({ name }) => name)));
  const paths = stacks.flatMap((stack) => stack.files).map(inProject);
  const externals = externalsOf(stacks).made.map(inEnglish);
  const labCalls = [['wait', 'all converged'], ...properties.map((text) => ['property', text])];

  const text = [
    'set -e',
    ...variables.map((name) => `: "\${${name}?export it, as you do to deploy the stack}"`),
    ...stacks.flatMap(deployLines),
    ...labCalls.map((args) => declaration('lab', ...args)),
  ].join('\n');
  const list = (names: readonly string[]): string => listOf(names, names.length);
  const needs = [
    [[...variables, ...unset], 'the script has no values of variables: export'],
    [paths, 'the script has no files: run it in a folder that has'],
    [externals, 'the script creates no external objects: the swarm needs'],
  ] as const;
  return {
    text,
    labCalls,
    notes: [
      'what swarmlab assumes about the images and host paths is left out: the real ones are used',
      ...needs.flatMap(([names, note]) => (names.length > 0 ? `${note} ${list(names)}` : [])),
    ],
    guards: [],
    unsafeLines: [],
    usesSsh: false,
  };
}

/** Docker resolves the paths in a file from standard input against the working directory. */
function deployLines(stack: OpenStack): readonly string[] {
  const [first, ...overrides] = sourcesOf(stack);
  const deploy = [
    'docker stack deploy -d -c -',
    ...overrides.map((_, i) => `-c "$override${i}"`),
    quoted(stack.stack),
  ].join(' ');
  const { folder: own = folder, files, config } = stack;
  const hasPaths =
    files.length > 0 ||
    [...config.services.values()].some((service) =>
      mappingsAt(service, 'volumes').some((mount) => isIn(stringAt(mount, 'source'), folder)),
    );
  return [
    ...overrides.map((source, i) =>
      hereDocument(`override${i}=$(mktemp); cat >"$override${i}"`, source.text, 'STACK'),
    ),
    hereDocument(
      own !== folder && hasPaths ? `(cd ${quoted(`./${inProject(own)}`)} && ${deploy})` : deploy,
      first?.text ?? '',
      'STACK',
    ),
  ];
}

function inProject(path: string): string {
  return path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : `..${path}`;
}
