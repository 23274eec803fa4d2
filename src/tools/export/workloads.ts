// A script or a stack file as the workload of an exported test.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { listOf } from '../../lab/base/wording.ts';
import { parseBash, type WordNode } from '../../lab/bash/syntax.ts';
import { mappingsAt, stringAt } from '../../simulation/docker/compose/read.ts';
import { externalsOf } from '../project/cluster/externals.ts';
import { folder, type OpenStack, openStack, sourcesOf } from '../project/load/stack-file.ts';
import { type Project, stackFilesOf } from '../project/project.ts';
import { isIn } from '../project/services/storage.ts';
import { declaration } from './words.ts';

/** What can be exported. */
export type Exportable =
  | { readonly kind: 'script'; readonly text: string }
  | { readonly kind: 'stack'; readonly stacks: Project['stacks'] };

export interface ExportedWorkload {
  readonly text: string;
  /** The `lab` commands that the export has added. */
  readonly labCalls: readonly (readonly string[])[];
  /** What is not carried over, or is needed. */
  readonly notes: readonly string[];
  readonly usesSsh: boolean;
}

/** A here-document that keeps a text as it is. */
export function hereDocument(command: string, text: string, name: string): string {
  let end = `END_OF_${name}`;
  while (text.includes(end)) end += '_';
  return `${command} <<'${end}'\n${text.replace(/\r\n?/g, '\n').replace(/\n*$/, '\n')}${end}`;
}

/** In the simulator these act on the first manager. In the script they would act on the user's own computer. */
export const machineCommands: ReadonlySet<string> = new Set(
  `systemctl service reboot shutdown poweroff halt ufw pkill killall docker-machine sudo su scp sysctl modprobe apt apt-get
  yum dnf apk`.split(/\s+/),
);
const wrappers = new Set('timeout env nice nohup stdbuf command exec xargs watch'.split(' '));

/** @throws ScenarioFailure if the script changes the machine on which it runs */
export function scriptWorkload(text: string): ExportedWorkload {
  const commands = commandsIn(parseBash(text));
  const local = commands.find(changesItsMachine);
  if (local !== undefined)
    throw new ScenarioFailure(
      `\`${local.join(' ')}\` would act on the computer that runs the exported script: name the machine, as in \`ssh manager1 ${local[0]} ...\``,
    );
  const notes = [
    [
      /localhost|127\.0\.0\.1/,
      '`localhost` in the workload is the computer that runs the script, not a manager',
    ],
    [
      /(?<![\w.])\/lab\b/,
      'there is no folder /lab: give paths relative to the folder in which you run the script',
    ],
    [
      /^\s*(?:source|\.|bash|sh) +\S|(?:^|[\s(;])\.\/\S+\.sh\b/m,
      'the scripts that the workload calls are not included, and keep their names of machines',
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
    notes: notes.flatMap(([pattern, note]) => (pattern.test(text) ? note : [])),
    usesSsh: /\bssh\b/.test(text),
  };
}

function changesItsMachine([name = '', ...rest]: readonly string[]): boolean {
  const program = wrappers.has(name) ? (rest.find((word) => /^[a-z/][\w/-]*$/.test(word)) ?? '') : name;
  if (machineCommands.has(program.replace(/.*\//, ''))) return true;
  const isRemote = ['ssh', 'docker', 'lab', 'echo'].includes(program);
  return !isRemote && rest.some((word) => /^\/(?:var\/lib|etc)\/docker/.test(word));
}

/** The words of every simple command below a node of the syntax tree. What is known only at run time is left out. */
function commandsIn(node: unknown): readonly (readonly string[])[] {
  if (typeof node !== 'object' || node === null) return [];
  const inner = Object.values(node).flatMap(commandsIn);
  return isSimpleCommand(node) ? [[node.name, ...node.args].map(literalText), ...inner] : inner;
}

function isSimpleCommand(
  node: object,
): node is { readonly name: WordNode; readonly args: readonly WordNode[] } {
  return 'type' in node && node.type === 'SimpleCommand' && 'name' in node && node.name !== null;
}

function literalText({ parts }: Pick<WordNode, 'parts'>): string {
  return parts
    .map((part) => {
      if (part.type === 'DoubleQuoted') return literalText(part);
      return part.type === 'Literal' || part.type === 'SingleQuoted' ? part.value : '';
    })
    .join('');
}

/** The values of variables and the files that the stack refers to may be secret, so they stay out of the script. */
export function stackWorkload(files: Project['stacks'], properties: readonly string[]): ExportedWorkload {
  const stacks = stackFilesOf({ stacks: files }).map(openStack);
  const variables = [...new Set(files.flatMap(({ env }) => env.map(([name]) => name)))];
  const unset = new Set(stacks.flatMap((stack) => stack.unset.map(({ name }) => name)));
  const paths = stacks.flatMap((stack) => stack.files).map(inProject);
  const externals = externalsOf(stacks).made;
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
